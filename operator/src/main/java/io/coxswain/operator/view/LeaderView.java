package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tenant;
import java.util.List;
import java.util.Optional;

/// The member that leads.
///
/// @param pod its pod, which may be in another site
/// @param report what it says; the one answer from which health is judged
/// @param confirmed it has served a linearizable read in the same term after that answer: a quorum
///     still follows it
/// @param auth all users and roles; empty: it does not say
/// @param tenants all tenants; empty if they could not be read
public record LeaderView(
    String pod,
    MemberReport report,
    boolean confirmed,
    Optional<AuthState> auth,
    Optional<List<Tenant>> tenants) {}
