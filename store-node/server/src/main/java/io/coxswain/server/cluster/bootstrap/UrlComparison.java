package io.coxswain.server.cluster.bootstrap;

import io.coxswain.server.base.world.Endpoint;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Compares lists of peer URLs, treating a host name and its IP address as equal (etcd's
/// `netutil.URLStringsEqual`).
///
/// @param addressOf resolves a host name; may block
public record UrlComparison(Function<String, Optional<String>> addressOf) {

  static boolean areLiterallyEqual(Collection<URI> some, Collection<URI> others) {
    return new HashSet<>(some).equals(new HashSet<>(others));
  }

  public boolean areEquivalent(Collection<URI> some, Collection<URI> others) {
    if (areLiterallyEqual(some, others)) {
      return true;
    }
    Optional<Set<Endpoint>> found = resolveAll(some);
    return found.isPresent() && found.equals(resolveAll(others));
  }

  /// Returns empty if any host cannot be resolved.
  private Optional<Set<Endpoint>> resolveAll(Collection<URI> urls) {
    Set<Endpoint> found = new HashSet<>();
    for (URI url : urls) {
      Optional<Endpoint> endpoint =
          Endpoint.of(url)
              .flatMap(named ->
                  addressOf
                      .apply(named.host())
                      .map(address -> new Endpoint(address, named.port())));
      if (endpoint.isEmpty()) {
        return Optional.empty();
      }
      found.add(endpoint.get());
    }
    return Optional.of(found);
  }
}
