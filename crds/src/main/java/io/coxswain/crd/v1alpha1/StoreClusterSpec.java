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
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The desired state of a cluster.
@JsonIgnoreProperties(ignoreUnknown = true)
@JsonInclude(JsonInclude.Include.NON_NULL)
@ValidationRule(
    value = "self.replicas == 0 || self.replicas % 2 == 1 || has(self.site)",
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
    value = "!has(self.auth) || has(self.tls)",
    message = Messages.AUTH_NEEDS_TLS,
    fieldPath = ".auth")
@ValidationRule(
    value =
        "has(self.auth) || !has(self.tls) || !has(self.tls.clientCertificates) ||"
            + " self.tls.clientCertificates == 'Required'",
    message = Messages.OPTIONAL_CERTIFICATES_NEED_AUTH)
@ValidationRule(
    value = "!has(self.restore) || !has(self.__import__)",
    message = Messages.RESTORE_OR_IMPORT)
@ValidationRule(
    value =
        "!has(self.__import__) || !has(self.store) || !has(self.store.maxRequestBytes)"
            + " || self.store.maxRequestBytes >= 1572864",
    message = Messages.IMPORT_REQUEST_BYTES)
@ValidationRule(
    value = "!has(self.standby) || has(self.tls)",
    message = Messages.STANDBY_NEEDS_TLS,
    fieldPath = ".standby")
@ValidationRule(
    value =
        "!has(self.standby) || self.standby.initialRole == 'Primary'"
            + " || !(has(self.restore) || has(self.__import__))",
    message = Messages.STANDBY_OR_OTHER_DATA)
@ValidationRule(
    value =
        "!has(self.site) || (has(self.tls) && !(has(self.tls.allowPlaintext) &&"
            + " self.tls.allowPlaintext))",
    message = Messages.SITE_NEEDS_TLS,
    fieldPath = ".site")
@ValidationRule(value = "has(self.site) || !has(oldSelf.site)", message = Messages.SITE_STAYS)
@ValidationRule(
    value = "!has(self.site) || self.replicas > 0",
    message = Messages.SITE_HIBERNATES,
    fieldPath = ".replicas")
@ValidationRule(
    value =
        "!has(self.site) || !(has(self.standby) || (has(self.site.join) && (has(self.restore) ||"
            + " has(self.__import__))))",
    message = Messages.SITE_OR_OTHER_DATA)
@RecordBuilder
public record StoreClusterSpec(
    @JsonPropertyDescription(
            "Number of voting members: 1, 3, 5, 7 or 9. The operator scales one member at a time; a"
                + " new member joins as a learner and is promoted once it has caught up. 0"
                + " hibernates the cluster: all members stop and keep their volumes until you scale"
                + " up again. With site, it counts the members of this site and may be even.")
        @SpecReplicas
        @Default("3")
        @Min(0) @Max(9) @Nullable Integer replicas,
    @JsonPropertyDescription(
            "Store version, which is also the image tag unless image overrides it. A change causes"
                + " a rolling update; docs/upgrade.md lists the allowed upgrades and rollbacks. If"
                + " empty, the operator records its own version when it creates the cluster, so"
                + " upgrading the operator does not upgrade the cluster.")
        @Size(max = 64) @Pattern("^([0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?)?$") @Nullable String version,
    @JsonPropertyDescription("The store's container image. A change causes a rolling update.")
        @Nullable ImageSpec image,
    @JsonPropertyDescription("The persistent volume of each member.") @Required StorageSpec storage,
    @JsonPropertyDescription("Raft heartbeat interval and election timeout.")
        @Nullable TimingSpec timing,
    @JsonPropertyDescription(
            "Storage quota, history compaction, request limits and corruption checks.")
        @Nullable StoreSpec store,
    @JsonPropertyDescription("Settings of the member pods. A change causes a rolling update.")
        @Nullable PodSpec pod,
    @JsonPropertyDescription("Update strategy for changes that require a member restart.")
        @Nullable UpdateSpec update,
    @JsonPropertyDescription(
            "The Service that clients connect to. Only a change of advertisedAddresses restarts the"
                + " members.")
        @Nullable ClientServiceSpec clientService,
    @JsonPropertyDescription(
            "Placement preferences for the leader. Changes apply without a restart.")
        @Nullable LeadershipSpec leadership,
    @JsonPropertyDescription(
            "A NetworkPolicy that admits only the listed clients, the members and the operator."
                + " Without it, any pod in the Kubernetes cluster can connect. Changes apply"
                + " without a restart.")
        @Nullable NetworkPolicySpec networkPolicy,
    @JsonPropertyDescription(
            "Mutual TLS (mTLS) for client and peer connections; {} enables it with defaults."
                + " Clients then need the certificate in the Secret NAME-client-tls. A new cluster"
                + " needs either tls or plaintext.")
        @Nullable TlsSpec tls,
    @JsonPropertyDescription(
            "Set to true to run without TLS. Anyone who can reach the members can then read and"
                + " write all keys and remove members, and traffic is not encrypted. Ignored while"
                + " tls is set.")
        @Nullable Boolean plaintext,
    @JsonPropertyDescription(
            "Authentication and per-user key permissions; {} creates only root. Requires tls."
                + " Without auth, any client with a trusted certificate can read and write all"
                + " keys.")
        @Nullable AuthSpec auth,
    @JsonPropertyDescription(
            "Stops the operator from changing the cluster. The operator keeps updating the status.")
        @Nullable Boolean paused,
    @JsonPropertyDescription(
            "Scheduled snapshots and point-in-time recovery (PITR). Changes apply without a member"
                + " restart.")
        @Nullable BackupSpec backup,
    @JsonPropertyDescription("Backup to bootstrap a new cluster from. Ignored after bootstrap.")
        @Nullable RestoreSpec restore,
    @JsonPropertyDescription(
            "A running etcd to migrate from. The new cluster replicates it until a StoreTask with"
                + " finishImport switches over.")
        @JsonProperty("import")
        @Nullable ImportSpec importFrom,
    @JsonPropertyDescription(
            "Pairs this cluster with one in another site, as primary and standby. Set it in both."
                + " Requires tls. See docs/standby.md.")
        @Nullable StandbySpec standby,
    @JsonPropertyDescription(
            "Makes this StoreCluster one site of a cluster that spans several Kubernetes clusters."
                + " Requires tls, and cannot be removed. See docs/sites.md.")
        @Nullable SiteSpec site)
    implements StoreClusterSpecBuilder.With {

  /// The default for `replicas`. It matches the schema's.
  public static final int DEFAULT_REPLICAS = 3;

  /// The desired number of voters, with the schema's default filled in. It is 0 for a site that is
  /// leaving the cluster.
  public int wantedReplicas() {
    if (site != null && site.leaves()) {
      return 0;
    }
    return replicas == null ? DEFAULT_REPLICAS : replicas;
  }

  /// The timing settings, with the schema's default filled in.
  public TimingSpec wantedTiming() {
    return timing == null ? TimingSpec.AUTOMATIC : timing;
  }

  /// The update strategy, with the schema's defaults filled in.
  public UpdateSpec wantedUpdate() {
    return update == null ? UpdateSpec.STANDARD : update;
  }

  /// The settings of the client Service, with the defaults filled in.
  public ClientServiceSpec wantedClientService() {
    return clientService == null ? ClientServiceSpec.STANDARD : clientService;
  }

  /// The preferences for leader placement, with the default filled in.
  public LeadershipSpec wantedLeadership() {
    return leadership == null ? LeadershipSpec.STANDARD : leadership;
  }

  /// The NetworkPolicy settings, with the default filled in.
  public NetworkPolicySpec wantedNetworkPolicy() {
    return networkPolicy == null ? NetworkPolicySpec.NONE : networkPolicy;
  }

  /// Whether the spec asks either for TLS or for plaintext.
  public boolean choosesTransport() {
    return tls != null || Boolean.TRUE.equals(plaintext);
  }

  /// Whether the spec has `auth`, and does not set `auth.enabled` to false.
  public boolean wantsAuthOn() {
    return auth != null && auth.judgesCallers();
  }

  /// Whether `auth.enabled` is false. A spec without `auth` wants neither.
  public boolean wantsAuthOff() {
    return auth != null && !auth.judgesCallers();
  }

  /// The desired users, or an empty list if `auth` is omitted.
  public List<UserSpec> wantedUsers() {
    return auth == null ? List.of() : auth.wantedUsers();
  }

  /// The entries of `store.prefixLimits`; empty if there are none.
  public List<PrefixLimitsSpec> wantedPrefixLimits() {
    return store == null || store.prefixLimits() == null ? List.of() : store.prefixLimits();
  }

  /// Whether the cluster is bootstrapped with data from a backup, from etcd or from a primary.
  public boolean bringsData() {
    return restore != null || importFrom != null || startsAsStandby();
  }

  /// Whether the members join a cluster that runs in other sites.
  public boolean joinsSites() {
    return site != null && site.join() != null;
  }

  /// Whether a new cluster bootstraps from a snapshot of its primary.
  public boolean startsAsStandby() {
    return standby != null && standby.initialRole() != StandbySpec.InitialRole.PRIMARY;
  }

  /// Whether the cluster should hibernate: all members stop and keep their PVCs.
  public boolean hibernates() {
    return site == null && wantedReplicas() == 0;
  }

  /// Whether `spec.paused` is set, so that the operator must not change the cluster.
  public boolean changesStopped() {
    return Boolean.TRUE.equals(paused);
  }
}
