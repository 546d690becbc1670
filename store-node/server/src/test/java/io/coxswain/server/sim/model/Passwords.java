package io.coxswain.server.sim.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.cache.CacheBuilder;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// bcrypt at its lowest cost. Results are cached, because the same few passwords are checked many times.
public final class Passwords {
  public static final int COST = 4;

  /// The password with which clients log in.
  public static final String USUAL = "usual";

  /// Its hash, as the field `hashedPassword` holds it.
  public static final String USUAL_ENCODED =
      Base64.getEncoder()
          .encodeToString(
              OpenBSDBCrypt.generate("2a", USUAL.getBytes(UTF_8), new byte[16], COST)
                  .getBytes(UTF_8));

  private static final Map<List<String>, Boolean> CHECKED =
      CacheBuilder.newBuilder().maximumSize(1000).<List<String>, Boolean>build().asMap();

  private Passwords() {}

  public static boolean matches(String hash, String password) {
    return !hash.isEmpty()
        && CHECKED.computeIfAbsent(
            List.of(hash, password),
            _ -> OpenBSDBCrypt.checkPassword(hash, password.getBytes(UTF_8)));
  }

  static boolean matchesEncoded(String base64, String password) {
    return matches(new String(Base64.getDecoder().decode(base64), UTF_8), password);
  }
}
