package io.coxswain.server.frontend.api.backend;

import io.coxswain.server.limits.fairness.WriteScheduler;
import io.coxswain.server.limits.memory.Ledger;
import io.coxswain.server.statemachine.auth.AuthReads;
import io.coxswain.server.statemachine.auth.Authentication;
import io.coxswain.server.statemachine.contract.Exports;
import io.coxswain.server.statemachine.contract.Hashes;
import io.coxswain.server.statemachine.contract.Leadership;
import io.coxswain.server.statemachine.contract.MemberFacts;
import io.coxswain.server.statemachine.contract.Membership;
import io.coxswain.server.statemachine.contract.Proposals;
import io.coxswain.server.statemachine.contract.Reads;
import io.coxswain.server.statemachine.lease.LeaseReads;
import io.coxswain.server.statemachine.watch.WatchHub;
import io.coxswain.server.storage.mvcc.KvReads;
import java.util.function.Supplier;

/// The components of a member that the client services depend on.
///
/// @param auth supplies the current users and roles; installing a snapshot replaces the instance
/// @param authentication verifies callers' passwords and tokens
public record ApiBackend(
    MemberFacts facts,
    WriteScheduler scheduler,
    Proposals proposals,
    Reads reads,
    KvReads kv,
    WatchHub watches,
    LeaseReads leases,
    Membership membership,
    Leadership leadership,
    Hashes hashes,
    Exports exports,
    Supplier<AuthReads> auth,
    Authentication authentication,
    Ledger memory) {}
