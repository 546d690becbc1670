package io.coxswain.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.server.auth.FailedLoginLog;
import io.coxswain.server.auth.TestUsers;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FailedLoginsTest {
  private final ApiUnderTest server = new ApiUnderTest();
  private final Logger logger = (Logger) LoggerFactory.getLogger(FailedLoginLog.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void start() {
    server.member.auth = new TestUsers().store;
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
    server.close();
  }

  @Test
  void failuresAreLoggedOncePerIntervalWithTheirTotal() {
    for (int second = 0; second <= 10; second++) {
      logIn("ann".repeat(1000));
      server.clock.advanceSeconds(1);
    }

    assertThat(log.list).hasSize(2);
    assertThat(lastLine())
        .contains("annann", "password is wrong", "failed-logins=\"11\"")
        .doesNotContain("secret")
        .hasSizeLessThan(300);
  }

  @Test
  void aCancelledCallIsNotHashed() {
    server.member.readable = new CompletableFuture<>();
    try (Context.CancellableContext call = Context.ROOT.withCancellation()) {
      call.run(() -> logIn("ann"));
    }

    server.member.readable.complete(null);

    assertThat(lastLine()).contains("the client cancelled");
  }

  private String lastLine() {
    return log.list.getLast().getKeyValuePairs().toString();
  }

  private void logIn(String user) {
    AuthGrpc.newStub(server.channel)
        .authenticate(
            AuthenticateRequest.newBuilder().setName(user).setPassword("secret").build(),
            Caught.all());
  }
}
