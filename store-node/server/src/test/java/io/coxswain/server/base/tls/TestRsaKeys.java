package io.coxswain.server.base.tls;

import static java.math.BigInteger.ONE;
import static java.security.spec.RSAKeyGenParameterSpec.F4;
import static java.util.Objects.requireNonNull;

import com.google.common.util.concurrent.AtomicLongMap;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.util.List;
import java.util.Map;

/// RSA keys made of known primes. Without C2, searching for the primes of one key takes between a second and a minute.
final class TestRsaKeys {
  /// By key size. Entry `i` is the distance to the next prime from the number of half that size whose first byte is `0xC0 + i` and whose
  /// other bytes are zero.
  private static final Map<Integer, List<Integer>> OFFSETS =
      Map.of(
          512,
          List.of(49, 151, 5),
          1024,
          List.of(761, 345, 45),
          2048,
          List.of(1037, 973, 1385, 161, 45, 77, 1555, 193),
          4096,
          List.of(439, 1143, 1517));

  private static final AtomicLongMap<Integer> ISSUED = AtomicLongMap.create();

  private TestRsaKeys() {}

  /// Each size has as many different keys as primes, and returns them in turn.
  static KeyPair next(int bits) throws GeneralSecurityException {
    long number = ISSUED.getAndIncrement(bits);
    BigInteger p = prime(bits, number + 1);
    BigInteger q = prime(bits, number);
    BigInteger modulus = p.multiply(q);
    BigInteger d = F4.modInverse(p.subtract(ONE).multiply(q.subtract(ONE)));
    KeyFactory rsa = KeyFactory.getInstance("RSA");
    return new KeyPair(
        rsa.generatePublic(new RSAPublicKeySpec(modulus, F4)),
        rsa.generatePrivate(
            new RSAPrivateCrtKeySpec(
                modulus,
                F4,
                d,
                p,
                q,
                d.mod(p.subtract(ONE)),
                d.mod(q.subtract(ONE)),
                q.modInverse(p))));
  }

  private static BigInteger prime(int bits, long number) {
    List<Integer> offsets = requireNonNull(OFFSETS.get(bits), "add primes for this key size");
    int index = Math.floorMod(number, offsets.size());
    return BigInteger.valueOf(0xC0L + index)
        .shiftLeft(bits / 2 - Byte.SIZE)
        .add(BigInteger.valueOf(offsets.get(index)));
  }
}
