package io.coxswain.server.base.tls;

import io.coxswain.server.base.config.TlsSettings;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.util.List;
import javax.net.ssl.SSLException;

/// Netty's contexts for one set of certificates and one TLS implementation.
///
/// @param http1ServerContext the server context for ports without HTTP/2, which must not offer it in
///     ALPN
record NettyContexts(
    SslContext serverContext, SslContext http1ServerContext, SslContext clientContext) {
  /// The type of the in-memory key store in which Netty puts the private key. The default, PKCS
  /// #12, is slow: for each context it runs 10,000 PBKDF2 rounds to encrypt the key with an empty
  /// password, and as many to decrypt it.
  private static final String KEY_STORE_TYPE = "JKS";

  static NettyContexts of(
      SslProvider provider, TlsSettings settings, TlsMaterial material, CertificateVerifier trust)
      throws SSLException {
    SslContextBuilder accepting =
        serverBuilder(
            settings,
            material,
            trust,
            ApplicationProtocolNames.HTTP_2,
            ApplicationProtocolNames.HTTP_1_1);
    SslContextBuilder http1 =
        serverBuilder(settings, material, trust, ApplicationProtocolNames.HTTP_1_1);
    SslContextBuilder calling =
        GrpcSslContexts.configure(
            SslContextBuilder.forClient()
                .keyManager(material.outgoing().key(), material.outgoing().chain())
                .trustManager(trust),
            provider);
    return new NettyContexts(
        build(accepting, provider, settings.protocols()),
        build(http1, provider, settings.protocols()),
        build(calling, provider, settings.protocols()));
  }

  private static SslContextBuilder serverBuilder(
      TlsSettings settings, TlsMaterial material, CertificateVerifier trust, String... protocols) {
    return SslContextBuilder.forServer(material.own().key(), material.own().chain())
        .trustManager(trust)
        .clientAuth(clientAuth(settings))
        .applicationProtocolConfig(
            new ApplicationProtocolConfig(
                Protocol.ALPN,
                SelectorFailureBehavior.NO_ADVERTISE,
                SelectedListenerFailureBehavior.ACCEPT,
                protocols));
  }

  private static ClientAuth clientAuth(TlsSettings settings) {
    if (!settings.demandsCertificate()) {
      return ClientAuth.NONE;
    }
    return settings.certificateOptional() ? ClientAuth.OPTIONAL : ClientAuth.REQUIRE;
  }

  private static SslContext build(
      SslContextBuilder builder, SslProvider provider, TlsSettings.Protocols protocols)
      throws SSLException {
    List<String> suites = protocols.cipherSuites();
    builder.sslProvider(provider).keyStoreType(KEY_STORE_TYPE).protocols(protocols.versions());
    return (suites.isEmpty() ? builder : builder.ciphers(suites)).build();
  }
}
