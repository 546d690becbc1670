package io.coxswain.server.sim.model;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.EmptyResponse;
import io.coxswain.api.etcd.ResponseHeader;

/// The result of a request, in a form that can be compared.
public sealed interface Reply {
  /// @param body the response without its header; `EmptyResponse` if nothing else is set
  record Success(long revision, Message body) implements Reply {
    public Success {
      FieldDescriptor header = body.getDescriptorForType().findFieldByName("header");
      body = header == null ? body : body.toBuilder().clearField(header).build();
      body = body.getSerializedSize() == 0 ? EmptyResponse.getDefaultInstance() : body;
    }

    /// A response as a client receives it.
    public static Success of(Message response) {
      FieldDescriptor header = response.getDescriptorForType().findFieldByName("header");
      return new Success(((ResponseHeader) response.getField(header)).getRevision(), response);
    }

    @Override
    public String toString() {
      return "%s at revision %d".formatted(describe(body), revision);
    }
  }

  record Failure(WireError error) implements Reply {}

  /// One line for a failed check, with long values cut.
  static String describe(Message message) {
    String text = TextFormat.printer().emittingSingleLine(true).printToString(message);
    return "%s{%s}"
        .formatted(
            message.getDescriptorForType().getName(),
            text.replaceAll("([^\\s\"]{30})[^\\s\"]+", "$1..."));
  }
}
