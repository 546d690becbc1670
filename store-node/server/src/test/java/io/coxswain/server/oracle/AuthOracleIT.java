package io.coxswain.server.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.WatchCreateRequest;
import io.coxswain.api.etcd.WatchGrpc;
import io.coxswain.api.etcd.WatchRequest;
import io.coxswain.api.etcd.WatchResponse;
import io.coxswain.server.base.tls.TestCertificate;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who may do what, with a running etcd as the oracle: users of many kinds ask both the same, each hole that etcd had to mend among it.
class AuthOracleIT {
  private static final String PASSWORD = "pw";

  /// Begins a line that says who asks from there on: a user, `nobody`, or somebody with a wrong token.
  private static final String AS = "as ";

  /// Ends one in which a user logs in again.
  private static final String ANEW = " anew";

  private static final Session NOBODY = new Session(null, null);
  private static final Session WRONG = new Session("abcdefghijklmnop.1", "abcdefghijklmnop.1");

  private final Map<String, Session> sessions = new HashMap<>();

  static final List<String> ROOT_AND_ANN =
      List.of(
          "UserAdd name: 'root' password: 'pw'",
          "UserGrantRole user: 'root' role: 'root'",
          "UserAdd name: 'ann' password: 'pw'",
          "RoleAdd name: 'a'",
          "RoleGrantPermission name: 'a' perm: { permType: READWRITE key: 'a' }",
          "UserGrantRole user: 'ann' role: 'a'",
          "AuthEnable");

  private static final String SIGNING_KEY = "0123456789abcdef".repeat(2);

  @TempDir Path directory;

  @Test
  void everybodyMayDoWhatEtcdLetsHim() throws Exception {
    try (Sides sides = new Sides(directory, "--strict-reconfig-check=false", "--bcrypt-cost=4")) {
      for (String line : RequestLines.lines("/oracle/auth.txt")) {
        if (line.startsWith(AS)) {
          speakAs(sides, line.substring(AS.length()));
        } else {
          RequestLines.ask(sides, line);
        }
      }
      assertThat(sides.differences()).isEmpty();
    }
  }

  /// Signed tokens say the same wherever they come from, so members of both kinds take each other's.
  @Test
  void signedTokensAreThoseOfEtcd() throws Exception {
    TestCertificate authority = TestCertificate.writeAuthority(directory, "ca");
    authority.issue(directory.resolve("jwt"), "secp384r1", "jwt");
    String flag =
        "--auth-token=jwt,sign-method=ES384,pub-key=%s,priv-key=%s"
            .formatted(directory.resolve("jwt.crt"), directory.resolve("jwt.key"));
    try (Sides sides = new Sides(directory, flag, "--bcrypt-cost=4")) {
      for (String line : ROOT_AND_ANN) {
        RequestLines.ask(sides, line);
      }
      String theirs = logIn(sides.theirs, "ann");
      String ours = logIn(sides.ours, "ann");
      sides.speakAs(ours, theirs);
      for (String line :
          List.of(
              "Put key: 'a' value: 'v'",
              "Put key: 'b' value: 'v'",
              "Range key: 'a'",
              "MemberList",
              "UserList",
              "AuthStatus")) {
        RequestLines.ask(sides, line);
      }
      sides.speakAs(theirs + "x", ours + "x");
      RequestLines.ask(sides, "Range key: 'a'");
      speakAs(sides, "root");
      RequestLines.ask(sides, "RoleAdd name: 'another'");
      sides.speakAs(theirs, ours); // of an old revision now
      RequestLines.ask(sides, "Put key: 'a' value: 'v'");
      RequestLines.ask(sides, "Range key: 'a'");
      RequestLines.ask(sides, "MemberList");
      assertThat(sides.differences()).isEmpty();
    }
  }

  /// Every method and every path, so that none is forgotten.
  @Test
  void nobodyIsAnsweredWhomEtcdRefuses() throws Exception {
    try (Sides sides = new Sides(directory, "--bcrypt-cost=4")) {
      turnOn(sides);
      for (String who : List.of("nobody", "somebody with a wrong token", "ann")) {
        speakAs(sides, who);
        assertThat(answeredOnlyByUs(sides)).as(who).isEmpty();
      }
    }
  }

  @Test
  void anExpiredTokenOfRootOpensNothing() throws Exception {
    Path key = Files.writeString(directory.resolve("key"), SIGNING_KEY);
    try (Sides sides =
        new Sides(
            directory, "--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,priv-key=" + key)) {
      turnOn(sides);
      String valid = tokenOfRoot(Instant.now().plus(Duration.ofHours(1)));
      sides.speakAs(valid, valid);
      assertThat(List.of(sides.theirs, sides.ours))
          .noneMatch(side -> isRefused(side, RequestLines.method("Snapshot")));
      String expired = tokenOfRoot(Instant.now().minusSeconds(5));
      sides.speakAs(expired, expired);
      assertThat(isRefused(sides.theirs, RequestLines.method("Snapshot"))).isTrue();
      assertThat(answeredOnlyByUs(sides)).isEmpty();
    }
  }

  @Test
  void claimsOfTokensSignedElsewhereAreCheckedAsInEtcd() throws Exception {
    Path key = Files.writeString(directory.resolve("key"), SIGNING_KEY);
    try (Sides sides =
        new Sides(
            directory, "--bcrypt-cost=4", "--auth-token=jwt,sign-method=HS256,priv-key=" + key)) {
      turnOn(sides);
      Map<String, Boolean> theirs = new HashMap<>();
      Map<String, Boolean> ours = new HashMap<>();
      for (String name : List.of("exp", "nbf", "iat")) {
        for (String value :
            List.of(
                "1000", "4102444800", "4.1e9", "-1", "\"1000\"", "\"4102444800\"", "null", "[]")) {
          String claim = "\"%s\":%s".formatted(name, value);
          String token = tokenOfRoot(claim);
          sides.speakAs(token, token);
          theirs.put(claim, isRefused(sides.theirs, RequestLines.method("UserList")));
          ours.put(claim, isRefused(sides.ours, RequestLines.method("UserList")));
        }
      }
      assertThat(theirs).containsValues(true, false);
      assertThat(ours).containsExactlyInAnyOrderEntriesOf(theirs);
    }
  }

  private static String tokenOfRoot(Instant end) throws GeneralSecurityException {
    return tokenOfRoot("\"exp\":" + end.getEpochSecond());
  }

  private static String tokenOfRoot(String claim) throws GeneralSecurityException {
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    String claims = "{\"username\":\"root\",\"revision\":7,%s}".formatted(claim);
    String signed =
        base64.encodeToString("{\"alg\":\"HS256\"}".getBytes(UTF_8))
            + "."
            + base64.encodeToString(claims.getBytes(UTF_8));
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(SIGNING_KEY.getBytes(UTF_8), mac.getAlgorithm()));
    return signed + "." + base64.encodeToString(mac.doFinal(signed.getBytes(UTF_8)));
  }

  private static void turnOn(Sides sides) throws IOException {
    for (String line : ROOT_AND_ANN) {
      RequestLines.ask(sides, line);
    }
  }

  /// Of all methods and paths, those that etcd refuses to the present caller and we don't.
  private static List<String> answeredOnlyByUs(Sides sides)
      throws IOException, InterruptedException {
    List<String> answered = new ArrayList<>();
    for (MethodDescriptor<Message, Message> method : RequestLines.methods().toList()) {
      if (isRefused(sides.theirs, method) && !isRefused(sides.ours, method)) {
        answered.add(method.getFullMethodName());
      }
    }
    for (String path : RequestLines.lines("/oracle/paths.txt")) {
      if (sides.theirPost(path) != HttpURLConnection.HTTP_OK
          && sides.ourPost(path) == HttpURLConnection.HTTP_OK) {
        answered.add(path);
      }
    }
    return answered;
  }

  private static boolean isRefused(ManagedChannel side, MethodDescriptor<Message, Message> method) {
    Message request =
        method.equals(WatchGrpc.getWatchMethod())
            ? WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.getDefaultInstance())
                .build()
            : RequestLines.empty(method);
    ClientCall<Message, Message> call =
        side.newCall(
            method,
            CallOptions.DEFAULT.withDeadlineAfter(Sides.PATIENCE_SECONDS, TimeUnit.SECONDS));
    try {
      Iterator<Message> answers = ClientCalls.blockingServerStreamingCall(call, request);
      return !answers.hasNext()
          || (answers.next() instanceof WatchResponse watch && watch.getCanceled());
    } catch (StatusRuntimeException refused) {
      return true;
    } finally {
      call.cancel("the first answer decides", null);
    }
  }

  private void speakAs(Sides sides, String who) {
    String user = who.endsWith(ANEW) ? who.substring(0, who.length() - ANEW.length()) : who;
    if (who.endsWith(ANEW)) {
      sessions.remove(user);
    }
    sides.speakAs(null, null);
    Session session =
        switch (user) {
          case "nobody" -> NOBODY;
          case "somebody with a wrong token" -> WRONG;
          default ->
              sessions.computeIfAbsent(
                  user, name -> new Session(logIn(sides.theirs, name), logIn(sides.ours, name)));
        };
    sides.speakAs(session.theirs(), session.ours());
  }

  static String logIn(ManagedChannel side, String user) {
    return Sides.call(
            side,
            AuthGrpc.getAuthenticateMethod(),
            AuthenticateRequest.newBuilder().setName(user).setPassword(PASSWORD).build())
        .getToken();
  }

  /// The tokens of one user.
  private record Session(@Nullable String theirs, @Nullable String ours) {}
}
