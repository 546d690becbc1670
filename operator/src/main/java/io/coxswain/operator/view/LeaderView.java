package io.coxswain.operator.view;

import io.coxswain.operator.storeclient.AuthState;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.Tenant;
import java.util.List;
import java.util.Optional;

/// The Raft leader, as observed.
///
/// @param pod its pod, which may be in another site
/// @param report its status, from which the health of all members is derived
/// @param confirmed whether it served a linearizable read in the same term after that report, which
///     proves that a quorum still follows it
/// @param auth all users and roles; empty if they could not be read
/// @param tenants all tenants; empty if they could not be read
public record LeaderView(
    String pod,
    MemberReport report,
    boolean confirmed,
    Optional<AuthState> auth,
    Optional<List<Tenant>> tenants) {}
