package io.coxswain.server.frontend.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.InternalAuthenticateRequest;
import io.coxswain.server.statemachine.auth.FailedLoginLog;
import io.coxswain.server.statemachine.auth.TestUsers;
import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class LoginsTest {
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
      logIn("ann".repeat(1000), "secret");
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
      call.run(() -> logIn("ann", "secret"));
    }

    server.member.readable.complete(null);
    server.runLoop();

    assertThat(lastLine()).contains("was cancelled");
  }

  @Test
  void aCancelledCallGetsNoTokenEvenIfItsPasswordIsCached() {
    server.member.applying = _ -> new CompletableFuture<>();
    logIn("ann", "ann");
    server.runLoop();
    server.member.readable = new CompletableFuture<>();
    try (Context.CancellableContext call = Context.ROOT.withCancellation()) {
      call.run(() -> logIn("ann", "ann"));
    }

    server.member.readable.complete(null);
    server.runLoop();

    assertThat(server.member.proposed).hasSize(1);
  }

  @Test
  void validLoginsWaitInTheirUsersShareOfTheLog() {
    server.member.applying = _ -> new CompletableFuture<>();
    for (int i = 0; i < 2000; i++) {
      logIn("ann", "ann");
    }
    logIn("root", "root");
    server.runLoop();

    assertThat(server.member.proposed.size()).isLessThan(2000);
    assertThat(((InternalAuthenticateRequest) server.member.proposed.getLast().request()).getName())
        .isEqualTo("root");
  }

  private String lastLine() {
    return log.list.getLast().getKeyValuePairs().toString();
  }

  private void logIn(String user, String password) {
    AuthGrpc.newStub(server.channel)
        .authenticate(
            AuthenticateRequest.newBuilder().setName(user).setPassword(password).build(),
            Caught.all());
  }
}
