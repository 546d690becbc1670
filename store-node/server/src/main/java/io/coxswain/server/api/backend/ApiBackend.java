package io.coxswain.server.api.backend;

import io.coxswain.server.auth.AuthReads;
import io.coxswain.server.auth.Authentication;
import io.coxswain.server.contract.Exports;
import io.coxswain.server.contract.Hashes;
import io.coxswain.server.contract.Leadership;
import io.coxswain.server.contract.MemberFacts;
import io.coxswain.server.contract.Membership;
import io.coxswain.server.contract.Proposals;
import io.coxswain.server.contract.Reads;
import io.coxswain.server.fairness.WriteScheduler;
import io.coxswain.server.lease.LeaseReads;
import io.coxswain.server.memory.Ledger;
import io.coxswain.server.mvcc.KvReads;
import io.coxswain.server.watch.WatchHub;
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
