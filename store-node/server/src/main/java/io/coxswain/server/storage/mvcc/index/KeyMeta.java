package io.coxswain.server.storage.mvcc.index;

/// The metadata of a key at one revision.
///
/// @param createRevision the create revision; 0 for a tombstone
/// @param modRevision the revision of this change
/// @param version the number of puts since the key was created, from 1; 0 for a tombstone
/// @param lease the lease ID, or 0 for none
/// @param storedBytes the size of the stored `KeyValue` message
public record KeyMeta(
    long createRevision, Revision modRevision, long version, long lease, int storedBytes) {

  public KeyMeta {
    if (createRevision < 0
        || version < 0
        || (createRevision == 0) != (version == 0)
        || storedBytes < 0) {
      throw new IllegalArgumentException(
          "invalid key metadata: created %d, version %d, %d bytes"
              .formatted(createRevision, version, storedBytes));
    }
  }

  public static KeyMeta tombstone(Revision revision, int storedBytes) {
    return new KeyMeta(0, revision, 0, 0, storedBytes);
  }

  public boolean isTombstone() {
    return version == 0;
  }

  public void writeTo(Varints out) {
    out.writeLong(modRevision.main())
        .writeLong(modRevision.sub())
        .writeLong(version)
        .writeLong(modRevision.main() - createRevision)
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
