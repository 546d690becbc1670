package io.coxswain.client.proxy;

import java.net.Authenticator;
import java.net.PasswordAuthentication;
import org.jspecify.annotations.Nullable;

/// Answers the password challenges of an HTTP or SOCKS 5 proxy, and never those of a server.
public final class ProxyLogin extends Authenticator {
  private final PasswordAuthentication login;

  /// @param userInfo `USER:PASSWORD`
  public ProxyLogin(String userInfo) {
    String[] parts = userInfo.split(":", 2);
    login = new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray());
  }

  /// Lets the JDK send a password with `CONNECT`. The JDK reads this setting once, before the process opens its first HTTP connection.
  public static void allowBasicAuthForTunnels() {
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  @Override
  protected @Nullable PasswordAuthentication getPasswordAuthentication() {
    return getRequestorType() == RequestorType.PROXY || "SOCKS5".equals(getRequestingProtocol())
        ? login
        : null;
  }
}
