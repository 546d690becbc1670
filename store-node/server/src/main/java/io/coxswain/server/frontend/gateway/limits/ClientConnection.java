package io.coxswain.server.frontend.gateway.limits;

import io.coxswain.server.limits.memory.CallOrigin;
import io.coxswain.server.limits.memory.Holder;
import io.coxswain.server.limits.pacing.Pacing;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AsciiString;
import io.netty.util.AttributeKey;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Determines the user or connection ([Holder]) that is charged for a connection's requests. Used
/// only on the connection's event loop.
///
/// A request without valid credentials is charged to the connection's latest user, so that a client
/// whose token has expired can log in again during a flood of anonymous requests.
public final class ClientConnection {
  private static final AttributeKey<ClientConnection> KEY = AttributeKey.valueOf("coxswain.client");
  private static final List<AsciiString> TOKEN_HEADERS =
      Stream.of("token", "grpc-metadata-token", "authorization", "grpc-metadata-authorization")
          .map(AsciiString::cached)
          .toList();

  private final Channel channel;
  private final Users users;
  private final Consumer<Holder> userChanged;
  private final PacedInput input;
  private CallOrigin origin;

  /// The last token that was verified, cached so that it is not verified again for every request.
  private @Nullable CharSequence verifiedToken;

  private ClientConnection(
      Channel channel, long number, Users users, Pacing pacing, Consumer<Holder> userChanged) {
    this.channel = channel;
    this.users = users;
    this.userChanged = userChanged;
    Holder self = Holder.connection(number);
    String address =
        channel.remoteAddress() instanceof InetSocketAddress remote
            ? NetUtil.toSocketAddressString(remote)
            : "";
    this.origin = new CallOrigin(self, address, users.isAuthEnabled() ? Holder.ANONYMOUS : self);
    this.input = new PacedInput(channel, pacing, () -> origin.holder());
  }

  static void attach(
      Channel channel, long number, Users users, Pacing pacing, Consumer<Holder> userChanged) {
    channel.attr(KEY).set(new ClientConnection(channel, number, users, pacing, userChanged));
  }

  /// Returns the state of a channel, which a [ConnectionLimit] must have accepted.
  public static ClientConnection of(Channel channel) {
    return Objects.requireNonNull(channel.attr(KEY).get());
  }

  public PacedInput pacedInput() {
    return input;
  }

  /// The origin of the request whose headers were read last.
  public CallOrigin origin() {
    return origin;
  }

  @Nullable CharSequence findToken(Function<AsciiString, @Nullable CharSequence> headers) {
    if (users.isAuthEnabled()) {
      for (AsciiString name : TOKEN_HEADERS) {
        CharSequence token = headers.apply(name);
        if (token != null) {
          return token;
        }
      }
    }
    return null;
  }

  /// Updates [#origin()] from a request's token or the connection's certificate.
  public void identifyUser(@Nullable CharSequence token) {
    if (!users.isAuthEnabled()) {
      setHolder(origin.connection());
    } else if (!origin.holder().isUser()) {
      setHolder(Holder.ANONYMOUS);
      verifyCredentials(token);
    } else if (token != null && !AsciiString.contentEquals(token, verifiedToken)) {
      verifyCredentials(token);
    }
  }

  private void verifyCredentials(@Nullable CharSequence token) {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    users
        .userOf(
            token == null ? null : token.toString(), tls == null ? null : tls.engine().getSession())
        .ifPresent(user -> {
          verifiedToken = token;
          setHolder(Holder.user(user));
        });
  }

  private void setHolder(Holder holder) {
    if (!holder.equals(origin.holder())) {
      origin = new CallOrigin(origin.connection(), origin.address(), holder);
      if (holder.isUser()) {
        userChanged.accept(holder);
      }
    }
  }
}
