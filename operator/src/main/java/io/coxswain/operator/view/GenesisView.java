package io.coxswain.operator.view;

import java.util.List;

/// What the genesis ConfigMap says, which is written once and never changed.
///
/// @param members the pods of the first members
/// @param tls whether these were told to call each other over TLS
/// @param checksCorruption whether corruption checks are on unless the spec says otherwise
public record GenesisView(List<String> members, boolean tls, boolean checksCorruption) {
  public GenesisView {
    members = List.copyOf(members);
  }
}
