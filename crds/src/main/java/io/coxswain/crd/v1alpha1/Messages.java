package io.coxswain.crd.v1alpha1;

/// The validation messages of the CRDs. Each says what is wrong and what to do, and belongs to
/// exactly one CEL rule.
public final class Messages {
  public static final String NAME =
      "the name must be 1 to 40 lowercase letters, digits or '-', start with a letter and not end"
          + " with '-', because it becomes part of Service and pod names";
  public static final String REPLICAS_ODD =
      "replicas must be odd (1, 3, 5, 7 or 9), or 0 to hibernate: an even number needs a larger"
          + " quorum without tolerating more failures";
  public static final String IMAGE_TAG_OR_DIGEST =
      "set image.tag or image.digest, not both: they could refer to different images";
  public static final String STORAGE_SIZE =
      "storage.size must be a quantity above 0, such as 8Gi, 1.5Gi or 500M";
  public static final String QUOTA =
      "store.quota must be a quantity above 0, such as 2Gi, 1.5Gi or 500M";
  public static final String QUOTA_TOO_LARGE =
      "store.quota must be at most half of storage.size: compaction, snapshots and the WAL need the"
          + " rest";
  public static final String CPU = "cpu must be a quantity such as 2, 0.5 or 500m";
  public static final String MEMORY = "memory must be a quantity such as 512Mi, 1.5Gi or 1G";
  public static final String EPHEMERAL_STORAGE =
      "ephemeral-storage must be a quantity such as 512Mi or 4Gi";
  public static final String SCRATCH_SIZE =
      "backup.scratch.size must be a quantity above 0, such as 8Gi";
  public static final String IMPORT_REQUEST_BYTES =
      "an import needs a store.maxRequestBytes of at least 1572864, because it copies keys in"
          + " batches of that size: lower it after you have removed import";
  public static final String REQUEST_ABOVE_LIMIT =
      "resources.requests must not exceed resources.limits: lower the request or raise the limit";
  public static final String MEMORY_LIMIT_TOO_LOW =
      "resources.limits.memory must be at least "
          + PodSpec.MEMORY_LIMIT_MIN
          + ", and members can be OOM-killed below 342Mi; set 384Mi or more (the default is 768Mi)";
  public static final String RESERVED_VARIABLE =
      "env cannot set POD_NAME or ETCD_ variables other than ETCD_LOG_LEVEL and ETCD_METRICS,"
          + " because the operator configures the members; use spec.store and spec.timing instead";
  public static final String FIXED_NEEDS_BOTH =
      "timing.mode Fixed requires both heartbeatMillis and electionMillis";
  public static final String FIXED_ONLY =
      "heartbeatMillis and electionMillis require timing.mode Fixed: remove them, or set mode to"
          + " Fixed";
  public static final String ELECTION_PROPORTION =
      "electionMillis must be at least 5 times heartbeatMillis, so that one late heartbeat does not"
          + " start an election";
  public static final String BOUNDS_PROPORTION =
      "maxElectionMillis must be at least 5 times minHeartbeatMillis; otherwise no valid timeout"
          + " fits within the bounds";
  public static final String TLS_IN_STEPS =
      "adding or removing tls in one step would disconnect clients: first set tls: {allowPlaintext:"
          + " true}, and continue after all clients have switched";
  public static final String CERTIFICATE_SOURCE =
      "set exactly one of issuerRef and secretName, or omit the field to have the operator issue"
          + " the certificate";
  public static final String AUTH_NEEDS_TLS =
      "auth requires tls, which encrypts passwords and lets the operator authenticate with a"
          + " certificate: set tls first";
  public static final String AUTH_IN_STEPS =
      "enabling auth in one step would lock out clients: first set auth.enabled to false to create"
          + " the users and their Secrets, then set it to true after all clients use them";
  public static final String OPTIONAL_CERTIFICATES_NEED_AUTH =
      "tls.clientCertificates: Optional requires auth, because a client without a certificate must"
          + " log in: set auth, or set tls.clientCertificates to Required";
  public static final String NODE_PORT_TYPE =
      "nodePort needs a Service with node ports: set clientService.type to NodePort or"
          + " LoadBalancer";
  public static final String SOURCE_RANGES_TYPE =
      "loadBalancerSourceRanges restricts only a load balancer: set clientService.type to"
          + " LoadBalancer, or use networkPolicy";
  public static final String SOURCE_RANGES =
      "each of loadBalancerSourceRanges must be a CIDR range, such as 192.0.2.0/24 or 192.0.2.1/32";
  public static final String ADVERTISED_ADDRESSES =
      "each of advertisedAddresses must be a DNS name or an IPv4 address with a port and no scheme,"
          + " such as config.example.com:2379";
  public static final String USER_ROOT =
      "the user name root is reserved (its Secret is NAME-root): choose another name, and set root:"
          + " true to grant full access";
  public static final String PERMISSION_KEYS =
      "a permission must set exactly one of prefix and key, such as prefix: app/ for all keys under"
          + " app/, prefix: '' for all keys, or key: leader for a single key";
  public static final String LIMITS_NEED_PREFIX =
      "limits.bytes and limits.keys apply to the prefixes that a user's permissions let it write,"
          + " and this user has none: add a permission such as prefix: app/, or remove these two"
          + " limits";
  public static final String PREFIX_LIMITS_PREFIX =
      "an entry of prefixLimits must set prefix, such as prefix: /registry/events/";
  public static final String COMPACTION_RETENTION =
      "compaction.retention must be whole hours, minutes or seconds, such as 5m, 1h30m or 24h, or"
          + " '0' to disable automatic compaction";
  public static final String CORRUPTION_CHECK_INTERVAL =
      "corruptionCheckInterval must be whole hours, minutes or seconds, such as 30m, 1h30m or 168h,"
          + " or '0' to disable the check";
  public static final String WATCH_PROGRESS_INTERVAL =
      "watchProgressNotifyInterval must be a duration of at least 100ms, such as 500ms, 5s or"
          + " 1m30s";
  public static final String TRUST_DELAY =
      "authorityTrustDelay must be whole hours, minutes or seconds above 0, such as 30m, 1h30m or"
          + " 168h";
  public static final String SOAK =
      "featureLevelSoak must be whole hours, minutes or seconds, such as 0s, 30m or 72h, or Never";
  public static final String WINDOWS =
      "each of update.windows must be a time range in UTC, optionally after a day or a range of"
          + " days, such as 22:00-04:00, Sat 01:00-05:00 or Mon-Fri 02:00-03:00";
  public static final String TASK_ACT =
      "set exactly one of moveLeader, restart, replaceMember, recoverQuorum, restore, finishImport,"
          + " promote, fence, revoke, giveUpSite, takeOwnership and endTurn; use {} if it needs no"
          + " settings, such as restart: {}";
  public static final String TASK_FIXED =
      "the spec of a StoreTask is immutable: delete the task and create a new one";

  public static final String BACKUP_STORAGE =
      "set exactly one of s3.bucket, azure (with account and container) and claimName";
  public static final String CIPHER_SUITES =
      "cipherSuites must be IANA names of ECDHE suites with AES or ChaCha20, such as"
          + " TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
  public static final String CIPHER_SUITES_NEED_TLS_12 =
      "cipherSuites applies only to TLS 1.2; remove it, or set minVersion to TLS1.2";
  public static final String CIPHER_SUITES_NEED_ECDSA =
      "the operator issues ECDSA certificates, so cipherSuites must include a TLS_ECDHE_ECDSA"
          + " suite";
  public static final String BACKUP_SCHEDULE =
      "schedule must be five cron fields in UTC, such as '30 3 * * MON-FRI' or '0 */6 * * *', or"
          + " @hourly, @daily, @weekly or @monthly; seconds, time zones, ? and @every are not"
          + " supported";

  public static final String BACKUP_AGE =
      "retention.age must be a whole number of hours, days or weeks, such as 36h, 14d or 2w";

  public static final String RESTORE_TIME =
      "time must be a date and a time with a time zone, such as 2026-12-25T04:00:00Z or 2026-12-25"
          + " 05:00 +01:00";

  public static final String BACKUP_FIXED =
      "the spec of a StoreBackup is immutable: create a new one";
  public static final String RESTORE_IF_AVAILABLE =
      "ifAvailable restores the latest backup in the storage of spec.backup; remove it, or remove"
          + " from and at";

  public static final String RESTORE_FROM =
      "backup cannot be combined with storage, clusterId or file, because a StoreBackup records its"
          + " own location";
  public static final String RESTORE_FAILED_ENTRY =
      "failedEntry restores a member's own data, so it cannot be combined with backup, storage,"
          + " clusterId or file";
  public static final String RESTORE_AT = "set exactly one of time and revision";
  public static final String RESTORE_AT_BIRTH =
      "restore can be set only when a StoreCluster is created: create a new StoreCluster, or"
          + " restore this one with a StoreTask";
  public static final String RESTORE_OR_IMPORT =
      "restore and import cannot be combined, because a cluster bootstraps from one source: remove"
          + " one of them";
  public static final String IMPORT_WAY =
      "learner cannot be added or removed during an import: delete the StoreCluster and its"
          + " volumes, and create it again";
  public static final String IMPORT_AT_BIRTH =
      "import can be set only when a StoreCluster is created, and removed only after the"
          + " switchover; to cancel the import, delete the StoreCluster";
  public static final String STANDBY_NEEDS_TLS =
      "standby requires tls, because all data travels between the sites: set tls first";
  public static final String STANDBY_AT_CREATION =
      "an existing cluster cannot become a standby: set standby.initialRole to Primary, or create a"
          + " new StoreCluster";
  public static final String STANDBY_OR_OTHER_DATA =
      "a standby bootstraps from its primary: remove restore and import, or set standby.initialRole"
          + " to Primary";
  public static final String STANDBY_ROLE_FIXED =
      "standby.initialRole is immutable: to switch roles, run kubectl coxswain promote in the"
          + " standby's site";
  public static final String STANDBY_STAYS =
      "standby cannot be removed while the cluster is the standby: promote or delete the cluster"
          + " first";

  public static final String SITE_FIXED =
      "site.name and site.peerCertificateName cannot be changed; add a new site, and let this one"
          + " leave";
  public static final String SITE_JOIN_STAYS =
      "site.join cannot be removed, because it keeps this site from bootstrapping a second cluster";
  public static final String TIE_BREAKER_JOINS =
      "a tie-breaker serves no clients, so it cannot be the first site; set site.join";
  public static final String SITE_PEER_URL =
      "site.peerURL must give each member its own https URL with a port, by {member} or {ordinal},"
          + " such as https://{member}.west.example.com:2380";
  public static final String SITE_PEER_URL_FORM =
      "site.peerURL must be a lowercase https URL with a port and no path, such as"
          + " https://{member}.west.example.com:2380";
  public static final String SITE_JOIN_ENDPOINTS =
      "each of site.join.endpoints must be an https URL with a port and no path, such as"
          + " https://config-0.east.example.com:2380";
  public static final String STANDBY_ENDPOINTS =
      "each of standby.remoteEndpoints must be one https URL, such as"
          + " https://config.east.example.com:2379";
  public static final String TLS_HOSTS =
      "each of tls.hosts must be a DNS name or an IPv4 address, such as config.example.com,"
          + " *.example.com or 192.0.2.1; for an IPv6 address, use a DNS name";
  public static final String IMPORT_ENDPOINTS =
      "each endpoint must be one http or https URL, such as https://etcd.example.com:2379";
  public static final String IMPORT_PEER_URL =
      "peerURL must be one http or https URL, such as https://importer.example.com:2380";
  public static final String SITE_NEEDS_TLS =
      "site requires tls without allowPlaintext, because traffic between sites must be encrypted";
  public static final String SITE_STAYS =
      "site cannot be removed; to take this site out of the cluster, set site.leave";
  public static final String SITE_JOINS_AT_CREATION =
      "an existing cluster can only become the first site; remove site.join and"
          + " site.peerCertificateName, or create a new StoreCluster";
  public static final String SITE_HIBERNATES =
      "a site cannot hibernate, because the other sites count on its votes; to remove its members,"
          + " set site.leave";
  public static final String SITE_OR_OTHER_DATA =
      "site cannot be combined with standby, nor site.join with restore or import; remove one of"
          + " them";

  private Messages() {}
}
