package io.coxswain.crd.v1alpha1;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.fabric8.kubernetes.model.annotation.SpecReplicas;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the user wants.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.replicas == 0 || self.replicas % 2 == 1",
    message = Messages.REPLICAS_ODD,
    fieldPath = ".replicas")
@ValidationRule(
    value =
        "!has(self.store) || !has(self.store.quota)"
            + " || !(type(self.store.quota) == int || isQuantity(self.store.quota))"
            + " || !(type(self.storage.size) == int || isQuantity(self.storage.size))"
            + " || (type(self.store.quota) == int"
            + " ? quantity('0').add(self.store.quota).add(self.store.quota)"
            + " : quantity(self.store.quota).add(quantity(self.store.quota)))"
            + ".compareTo(type(self.storage.size) == int ? quantity('0').add(self.storage.size)"
            + " : quantity(self.storage.size)) <= 0",
    message = Messages.QUOTA_TOO_LARGE)
@ValidationRule(
    value =
        "has(self.tls) == has(oldSelf.tls)"
            + " || (has(self.tls) && has(self.tls.allowPlaintext) && self.tls.allowPlaintext)"
            + " || (has(oldSelf.tls) && has(oldSelf.tls.allowPlaintext)"
            + " && oldSelf.tls.allowPlaintext)",
    message = Messages.TLS_IN_STEPS,
    fieldPath = ".tls")
@ValidationRule(
    value = "!has(self.auth) || has(self.tls)",
    message = Messages.AUTH_NEEDS_TLS,
    fieldPath = ".auth")
@ValidationRule(
    value =
        "!has(self.auth) || has(oldSelf.auth)"
            + " || (has(self.auth.enabled) && !self.auth.enabled)",
    message = Messages.AUTH_IN_STEPS,
    fieldPath = ".auth")
@ValidationRule(
    value = "!has(self.restore) || has(oldSelf.restore)",
    message = Messages.RESTORE_AT_BIRTH,
    fieldPath = ".restore")
@ValidationRule(
    value = "!has(self.restore) || !has(self.__import__)",
    message = Messages.RESTORE_OR_IMPORT)
public record StoreClusterSpec(
    @JsonPropertyDescription(
            "How many members vote: 1, 3, 5, 7 or 9. Changed one member at a time; a new one joins"
                + " as a learner and votes once it has caught up. 0 stops all members and keeps"
                + " their volumes; any other number wakes them.")
        @SpecReplicas
        @Default("3")
        @Min(0) @Max(9) @Nullable Integer replicas,
    @JsonPropertyDescription(
            "The store's version, which is the image's tag unless image says otherwise. Empty means"
                + " the operator's own version at creation; it is remembered, so upgrading the"
                + " operator changes no running cluster. A change restarts one member after the"
                + " other; versions rise one minor at a time.")
        @Size(max = 64) @Pattern("^([0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?)?$") @Nullable String version,
    @JsonPropertyDescription(
            "Where the store's container image comes from. A change restarts one member after the"
                + " other.")
        @Nullable ImageSpec image,
    @JsonPropertyDescription("The volume of each member.") @Required StorageSpec storage,
    @JsonPropertyDescription("Heartbeat and election timeouts.") @Nullable TimingSpec timing,
    @JsonPropertyDescription("Limits of the store itself.") @Nullable StoreSpec store,
    @JsonPropertyDescription("The members' pods. A change restarts one member after the other.")
        @Nullable PodSpec pod,
    @JsonPropertyDescription("How a changed version, image or pod reaches the members.")
        @Nullable UpdateSpec update,
    @JsonPropertyDescription("The Service that clients connect to. Applied live.")
        @Nullable ClientServiceSpec clientService,
    @JsonPropertyDescription("Where the leader should be. Applied live.")
        @Nullable LeadershipSpec leadership,
    @JsonPropertyDescription(
            "A NetworkPolicy that lets only the named clients, the members and the operator reach"
                + " the members. Without one, every pod in Kubernetes can read and write"
                + " everything. Applied live.")
        @Nullable NetworkPolicySpec networkPolicy,
    @JsonPropertyDescription(
            "TLS for clients and between members; {} is enough. Clients then need the certificate"
                + " in the Secret NAME-client-tls. Without it, whoever reaches port 2379 can read"
                + " and write everything, and passwords travel in the clear.")
        @Nullable TlsSpec tls,
    @JsonPropertyDescription(
            "Users and what each may read and write; {} is enough for root. Needs tls. Without it,"
                + " every client with the certificate can read and write everything.")
        @Nullable AuthSpec auth,
    @JsonPropertyDescription(
            "Stops every change by the operator, not its observation: status stays current.")
        @Nullable Boolean paused,
    @JsonPropertyDescription(
            "Snapshots on a schedule, and every change within seconds. Applied live; no member"
                + " restarts.")
        @Nullable BackupSpec backup,
    @JsonPropertyDescription(
            "The backup that a new cluster begins with. Of no meaning once it has.")
        @Nullable RestoreSpec restore,
    @JsonPropertyDescription(
            "The running etcd that a new cluster follows, until a StoreTask with finishImport"
                + " switches over.")
        @JsonProperty("import")
        @Nullable ImportSpec importFrom) {

  /// The replicas of a spec that names none, as in the schema's default.
  public static final int DEFAULT_REPLICAS = 3;

  /// The wanted number of voters, with the schema's default filled in.
  public int wantedReplicas() {
    return replicas == null ? DEFAULT_REPLICAS : replicas;
  }

  /// The wanted timing, with the schema's default filled in.
  public TimingSpec wantedTiming() {
    return timing == null ? TimingSpec.AUTOMATIC : timing;
  }

  /// How a change reaches the members, with the schema's defaults filled in.
  public UpdateSpec wantedUpdate() {
    return update == null ? UpdateSpec.STANDARD : update;
  }

  /// The wanted Service for clients.
  public ClientServiceSpec wantedClientService() {
    return clientService == null ? ClientServiceSpec.STANDARD : clientService;
  }

  /// Where the leader should be.
  public LeadershipSpec wantedLeadership() {
    return leadership == null ? LeadershipSpec.STANDARD : leadership;
  }

  /// The wanted NetworkPolicy.
  public NetworkPolicySpec wantedNetworkPolicy() {
    return networkPolicy == null ? NetworkPolicySpec.NONE : networkPolicy;
  }

  /// The users that the store is to have; empty: the spec asks for no authentication.
  public List<UserSpec> wantedUsers() {
    return auth == null ? List.of() : auth.wantedUsers();
  }

  /// Whether the cluster is born with data from elsewhere.
  public boolean bringsData() {
    return restore != null || importFrom != null;
  }

  /// Whether all members are to stop, and to keep their volumes.
  public boolean hibernates() {
    return wantedReplicas() == 0;
  }

  /// Whether the operator must leave the cluster as it is.
  public boolean changesStopped() {
    return Boolean.TRUE.equals(paused);
  }
}
