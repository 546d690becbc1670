/// **harness: starts real members for integration tests, fault-injection tests and benchmarks.**
///
/// - [StoreProcess] runs the packaged launcher, which `./mvnw package` builds. [MemberProcess] is a store process that serves as a
///   member, with a gRPC client. [ProcessCluster] is several members that know each other, and [SingleMember] is one without a client.
///   [MembersCommand] starts processes for the Python benchmarks.
/// - [Release] is a line of `RELEASES`, and builds that release's launcher. [StoreContent] reads all that a member stores, for
///   comparisons between versions.
/// - [FreePorts] reserves loopback ports, also against other test processes.
/// - [Poller] waits for a condition, and fails early when a process exits unexpectedly.
/// - [SpeedTargets] takes the place of assertions that a slow machine would fail.
/// - [Relay] forwards TCP connections to a member's peer port, and cuts, delays or resets them as [LinkRules] says. [PeerDelay]
///   puts relays into a running cluster for `deploy/local/three`. [RelayCommand] runs them for the benchmarks, and with [Redirection]
///   for pods.
/// - [LoopbackProxy] is an HTTP and SOCKS 5 proxy for clients of S3 and of the Kubernetes API.
/// - [RealEtcd] runs etcd for comparisons. [Prerequisite] fails a test when such a tool is missing, unless the run excludes the tool
///   with `-Dcoxswain.without`.
///
/// The harness knows a member only by its launcher, its flags and its API, and must not depend on the server's classes. The system
/// property `coxswain.root` names the checkout. Problems are reported as [HarnessFailure].
///
/// Start reading at: [ProcessCluster], then [MemberProcess].
@NullMarked
package io.coxswain.harness;

import org.jspecify.annotations.NullMarked;
