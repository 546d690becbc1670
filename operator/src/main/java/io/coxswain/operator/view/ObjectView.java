package io.coxswain.operator.view;

import java.util.List;
import java.util.Optional;

/// One object whose name this cluster needs, as it is now.
///
/// @param kind its kind
/// @param name its name
/// @param uid its UID
/// @param ownerUid its controller, or the StoreCluster that a retained Secret names in its label
/// @param orphan it has this cluster's label and no owner reference: a retained Secret, or what `--cascade=orphan` left
/// @param resourceVersion changes with every change of it, whoever makes it
/// @param appliedHash the hash of what the operator applied last
/// @param arguments those of a Deployment's containers
public record ObjectView(
    String kind,
    String name,
    String uid,
    String resourceVersion,
    Optional<String> ownerUid,
    boolean orphan,
    Optional<String> appliedHash,
    List<String> arguments) {
  /// Names it among everything that belongs to one cluster.
  public Key key() {
    return new Key(kind, name);
  }

  /// What is of one kind has one name.
  public record Key(String kind, String name) {}
}
