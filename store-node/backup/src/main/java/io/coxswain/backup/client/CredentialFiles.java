package io.coxswain.backup.client;

import io.coxswain.certificates.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// A directory with the entries of a Kubernetes Secret, each of which may be missing: `ca.crt`, `tls.crt`, `tls.key`, `username`, `password`.
///
/// @param directory null: there are none
public record CredentialFiles(@Nullable Path directory) {
  Optional<String> read(String name) throws IOException {
    if (directory != null && !Files.isDirectory(directory)) {
      throw new IOException(directory + " is no directory");
    }
    return directory == null || !Files.exists(directory.resolve(name))
        ? Optional.empty()
        : Optional.of(Files.readString(directory.resolve(name)).replaceFirst("\\R\\z", ""));
  }

  /// Empty: Java's public authorities.
  Optional<TrustManager> trust() throws IOException {
    Optional<String> text = read("ca.crt");
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(new Pem("ca.crt", text.get()).trustManager());
  }

  Optional<KeyManager> identity() throws IOException {
    Optional<String> text = read("tls.crt");
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Pem("tls.crt", text.get())
                .keyManager(new Pem("tls.key", read("tls.key").orElse(""))));
  }

  /// For both ends of HTTPS.
  public SSLContext context() throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          identity().stream().toArray(KeyManager[]::new),
          trust().map(one -> new TrustManager[] {one}).orElse(null),
          null);
      return context;
    } catch (GeneralSecurityException unusable) {
      throw new IOException("the certificates in %s can't be used".formatted(directory), unusable);
    }
  }
}
