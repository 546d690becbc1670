package io.coxswain.operator.view;

import java.util.List;

/// The contents of the immutable genesis ConfigMap.
///
/// @param members the pods of the initial members
/// @param tls whether their initial peer URLs use TLS
/// @param checksCorruption whether corruption checks are on unless the spec says otherwise
public record GenesisView(List<String> members, boolean tls, boolean checksCorruption) {
  public GenesisView {
    members = List.copyOf(members);
  }
}
