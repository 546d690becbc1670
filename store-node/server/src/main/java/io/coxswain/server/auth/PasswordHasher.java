package io.coxswain.server.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.server.pacing.Pacing;
import io.coxswain.server.world.Randomness;
import io.grpc.Status;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.bouncycastle.crypto.generators.OpenBSDBCrypt;

/// Hashes passwords with bcrypt, as etcd does. That takes some 100 ms of a core on purpose, so it has an executor of its own. Thread-safe.
public final class PasswordHasher {
  private static final int SALT_BYTES = 16;

  /// bcrypt looks at no more of a password.
  private static final int PASSWORD_BYTES_MAX = 72;

  private final HashQueue queue;
  private final Randomness secret;
  private final int cost;
  private final RightPasswords right;

  /// @param executor where hashing may take its time; it is given one task at a time
  /// @param secret can't be guessed
  /// @param cost rounds of a new hash, as a power of 2: 4 to 31
  public PasswordHasher(Executor executor, Randomness secret, int cost, Pacing pacing) {
    this.queue = new HashQueue(executor, pacing);
    this.secret = secret;
    this.right = new RightPasswords(secret);
    this.cost = cost;
  }

  /// Hashes a password; an empty one is fine.
  ///
  /// @return the hash (`$2a$10$...`) in base64, as `hashedPassword` has it; fails if the password is too long or too many wait
  public CompletableFuture<String> hash(PasswordCall call, String password) {
    byte[] bytes = password.getBytes(UTF_8);
    if (bytes.length > PASSWORD_BYTES_MAX) {
      return CompletableFuture.failedFuture(
          Status.UNKNOWN
              .withDescription("bcrypt: password length exceeds 72 bytes")
              .asRuntimeException());
    }
    byte[] salt =
        ByteBuffer.allocate(SALT_BYTES)
            .putLong(secret.nextLong())
            .putLong(secret.nextLong())
            .array();
    return queue.submit(
        call,
        Optional::empty,
        () ->
            Base64.getEncoder()
                .encodeToString(OpenBSDBCrypt.generate("2a", bytes, salt, cost).getBytes(UTF_8)));
  }

  /// Whether a password is the one that was hashed. Fails if too many wait.
  ///
  /// @param hash as stored. Anything else fits no password, and takes as long: time must not tell which users there are
  public CompletableFuture<Boolean> matches(PasswordCall call, String password, String hash) {
    byte[] whole = password.getBytes(UTF_8);
    byte[] bytes = Arrays.copyOf(whole, Math.min(whole.length, PASSWORD_BYTES_MAX));
    if (right.containsOrForget(hash, bytes)) {
      return CompletableFuture.completedFuture(true);
    }
    // An earlier login in the queue may verify the same password.
    Supplier<Optional<Boolean>> cached =
        () -> right.contains(hash, bytes) ? Optional.of(true) : Optional.empty();
    return queue.submit(
        call,
        cached,
        () -> {
          if (!hash.startsWith("$2")) {
            var _ = OpenBSDBCrypt.generate("2a", bytes, new byte[SALT_BYTES], cost);
            return false;
          }
          boolean matches = OpenBSDBCrypt.checkPassword(hash, bytes);
          if (matches) {
            right.add(hash, bytes);
          }
          return matches;
        });
  }

  /// Responds to the calls that a full queue has rejected, and resumes paced ones. Call it several times a second.
  public void tick() {
    queue.tick();
  }
}
