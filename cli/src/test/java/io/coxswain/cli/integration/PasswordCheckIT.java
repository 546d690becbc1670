package io.coxswain.cli.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.GrpcStoreAdmin;
import io.coxswain.operator.storeclient.MemberDeadlines;
import io.coxswain.operator.storeclient.StoreAdmin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// The operator's test of a password, against real members.
@ExtendWith(SharedMembers.Resolver.class)
class PasswordCheckIT {
  @Test
  void aWrongPasswordIsToldFromAFailedRequest(SharedMembers members) throws Exception {
    Endpoint member = new Endpoint("127.0.0.1", members.leader().clientPort());
    try (StoreAdmin operator = new GrpcStoreAdmin(MemberDeadlines.PORT_FORWARD)) {
      assertThat(operator.acceptsPassword(member, "app", "right").failureReason())
          .contains("authentication is not enabled");
      members.enableAuthentication("right");
      try {
        assertThat(operator.acceptsPassword(member, "app", "right").response()).contains(true);
        assertThat(operator.acceptsPassword(member, "app", "wrong").response()).contains(false);
      } finally {
        members.disableAuthentication();
      }
    }
  }
}
