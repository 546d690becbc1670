/// **user — computes the users and roles that a cluster should have.**
///
/// Job: compare the users in the spec with those in the store and list the changes ([UserPlan]), and determine each user's credentials
/// ([Logins]).
/// May use: `view`. Must not use: clients, clocks or threads.
/// Used by: `assess`, `certificate`, `decision`, `plan`, `status` and `tenant`.
/// Invariants: a user exists in the store before its Secret is created. The operator's users hold a role named `coxswain:NAME`, and users that
/// others created are left alone. Authentication is enabled last, when every user exists and has its Secret.
/// Start reading at: [UserPlan].
@NullMarked
package io.coxswain.operator.user;

import org.jspecify.annotations.NullMarked;
