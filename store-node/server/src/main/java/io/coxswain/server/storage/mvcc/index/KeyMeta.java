package io.coxswain.server.storage.mvcc.index;

/// The metadata of a key at one revision.
///
/// @param created the create revision; 0 for a tombstone
/// @param modified the revision of this change
/// @param version the number of puts since the key was created, from 1; 0 for a tombstone
/// @param lease the lease ID, or 0 for none
/// @param storedBytes the size of the stored `KeyValue` message
public record KeyMeta(long created, Revision modified, long version, long lease, int storedBytes) {

  public KeyMeta {
    if (created < 0 || version < 0 || (created == 0) != (version == 0) || storedBytes < 0) {
      throw new IllegalArgumentException(
          "invalid key metadata: created %d, version %d, %d bytes"
              .formatted(created, version, storedBytes));
    }
  }

  public static KeyMeta tombstone(Revision revision, int storedBytes) {
    return new KeyMeta(0, revision, 0, 0, storedBytes);
  }

  public boolean isTombstone() {
    return version == 0;
  }

  public void writeTo(Varints out) {
    out.writeLong(modified.main())
        .writeLong(modified.sub())
        .writeLong(version)
        .writeLong(modified.main() - created)
        .writeLong(lease)
        .writeLong(storedBytes);
  }

  public static KeyMeta readFrom(Varints.Reader in) {
    long main = in.readLong();
    long sub = in.readLong();
    long version = in.readLong();
    long created = main - in.readLong();
    return new KeyMeta(
        created, new Revision(main, sub), version, in.readLong(), (int) in.readLong());
  }
}
