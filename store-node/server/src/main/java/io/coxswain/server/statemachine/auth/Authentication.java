package io.coxswain.server.statemachine.auth;

/// The means by which a member authenticates clients.
///
/// @param byCertificate whether a client without a token is identified by the common name of its
///     certificate. This is safe only if all client certificates are verified
public record Authentication(
    PasswordHasher passwords, TokenProvider tokens, boolean byCertificate) {}
