package io.coxswain.server.sim.features;

import com.google.common.collect.Sets;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Message;
import io.coxswain.api.etcd.AuthProto;
import io.coxswain.api.etcd.ClusterProto;
import io.coxswain.api.etcd.KvProto;
import io.coxswain.api.etcd.LeaseProto;
import io.coxswain.api.etcd.MaintenanceProto;
import io.coxswain.api.etcd.WatchProto;
import io.grpc.MethodDescriptor;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The pairs of features that were in effect together, and the parts of etcd's API whose responses were checked.
public final class Coverage {
  private static final List<FileDescriptor> API =
      List.of(
          KvProto.getDescriptor(),
          WatchProto.getDescriptor(),
          LeaseProto.getDescriptor(),
          AuthProto.getDescriptor(),
          ClusterProto.getDescriptor(),
          MaintenanceProto.getDescriptor());

  private final Set<Set<Feature>> pairs = new HashSet<>();
  private final Set<String> parts = new HashSet<>();

  /// Records that a feature or an action took effect while others were in effect.
  void reached(Feature one, Set<Feature> others) {
    others.forEach(other -> pairs.add(EnumSet.of(one, other)));
  }

  /// Records the method, and every field and enum value that the request sets.
  void checked(MethodDescriptor<?, ?> method, Message request) {
    parts.add(method.getFullMethodName().replace('/', '.'));
    addValue(request);
  }

  private void addValue(Object value) {
    switch (value) {
      case Message message ->
          message
              .getAllFields()
              .forEach((field, content) -> {
                parts.add(field.getFullName());
                addValue(content);
              });
      case List<?> repeated -> repeated.forEach(this::addValue);
      case EnumValueDescriptor constant -> parts.add(constant.getFullName());
      default -> {}
    }
  }

  public void addAll(Coverage other) {
    pairs.addAll(other.pairs);
    parts.addAll(other.parts);
  }

  public boolean isComplete() {
    return missingPairs().isEmpty() && missingRequestParts().isEmpty();
  }

  public List<Set<Feature>> missingPairs() {
    return Sets.combinations(EnumSet.allOf(Feature.class), 2).stream()
        .filter(pair -> !pairs.contains(pair))
        .toList();
  }

  /// The methods, request fields and enum values in the protobuf descriptors that no checked request has used.
  public Set<String> missingRequestParts() {
    Set<String> all = new TreeSet<>();
    API.stream()
        .flatMap(file -> file.getServices().stream())
        .flatMap(service -> service.getMethods().stream())
        .forEach(method -> {
          all.add(method.getFullName());
          collect(method.getInputType(), all);
        });
    all.removeAll(parts);
    return all;
  }

  /// A single field cannot show that it was set to an enum's default value.
  private static void collect(Descriptor type, Set<String> all) {
    for (FieldDescriptor field : type.getFields()) {
      if (all.add(field.getFullName()) && field.getType() == FieldDescriptor.Type.MESSAGE) {
        collect(field.getMessageType(), all);
      } else if (field.getType() == FieldDescriptor.Type.ENUM) {
        field.getEnumType().getValues().stream()
            .skip(field.isRepeated() ? 0 : 1)
            .forEach(value -> all.add(value.getFullName()));
      }
    }
  }
}
