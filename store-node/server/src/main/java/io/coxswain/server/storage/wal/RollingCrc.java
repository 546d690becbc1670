package io.coxswain.server.storage.wal;

import java.util.zip.CRC32C;

/// The rolling CRC-32C (Castagnoli) of all data ever written to the WAL.
///
/// The JDK's intrinsic `CRC32C` cannot resume from a stored value. But every CRC value is the
/// checksum of some four bytes, so this class resumes by computing those bytes and feeding them to
/// a reset checksum.
final class RollingCrc {
  /// Castagnoli's polynomial, bits reversed.
  private static final int POLYNOMIAL = 0x82F63B78;

  private final CRC32C crc = new CRC32C();

  /// Continues as if everything so far had the checksum `value`.
  void continueFrom(int value) {
    int register = ~value;
    for (int bit = 0; bit < Integer.SIZE; bit++) {
      register = register < 0 ? (register ^ POLYNOMIAL) << 1 | 1 : register << 1;
    }
    int seed = ~register;
    crc.reset();
    crc.update(seed);
    crc.update(seed >>> 8);
    crc.update(seed >>> 16);
    crc.update(seed >>> 24);
  }

  void update(byte[] bytes, int offset, int length) {
    crc.update(bytes, offset, length);
  }

  int value() {
    return (int) crc.getValue();
  }
}
