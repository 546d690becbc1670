package io.coxswain.crd.v1alpha1;

/// What a user reads when the API server refuses a `StoreCluster` or a `StoreTask`. Each text says what is wrong
/// and what to do, and stands in exactly one CEL rule and its test.
public final class Messages {
  public static final String NAME =
      "the name must be 1 to 40 characters: a lowercase letter first, then lowercase letters,"
          + " digits or '-', and no '-' at the end (it becomes part of Service and Pod names)";
  public static final String REPLICAS_ODD =
      "replicas must be odd (1, 3, 5, 7 or 9), or 0 to stop all members: an even member more raises"
          + " the quorum without tolerating one more failure";
  public static final String IMAGE_TAG_OR_DIGEST =
      "set image.tag or image.digest, not both: they could name different images";
  public static final String STORAGE_SIZE =
      "storage.size must be a quantity above 0, such as 8Gi, 1.5Gi or 500M";
  public static final String QUOTA =
      "store.quota must be a quantity above 0, such as 2Gi, 1.5Gi or 500M";
  public static final String QUOTA_TOO_LARGE =
      "store.quota must be at most half of storage.size: compaction, snapshots and the log need the"
          + " rest";
  public static final String CPU =
      "cpu must be a quantity such as 2, 0.5 or 500m; remove the field to ask for nothing";
  public static final String MEMORY =
      "memory must be a quantity such as 512Mi, 1.5Gi or 1G; remove the field to ask for nothing";
  public static final String REQUEST_ABOVE_LIMIT =
      "resources.requests must not be above resources.limits: lower the request or raise the limit";
  public static final String MEMORY_LIMIT_TOO_LOW =
      "resources.limits.memory must be at least "
          + PodSpec.MEMORY_LIMIT_MIN
          + ": with less a member is killed as soon as it is used; remove the field for 768Mi";
  public static final String RESERVED_VARIABLE =
      "env can't set POD_NAME or variables that begin with ETCD_, but for ETCD_LOG_LEVEL and"
          + " ETCD_METRICS: the operator starts the members itself; the store's settings are in"
          + " spec.store and spec.timing";
  public static final String FIXED_NEEDS_BOTH =
      "timing.mode Fixed needs both heartbeatMillis and electionMillis";
  public static final String FIXED_ONLY =
      "heartbeatMillis and electionMillis belong to timing.mode Fixed: remove them, or set mode to"
          + " Fixed";
  public static final String ELECTION_PROPORTION =
      "electionMillis must be at least 5 times heartbeatMillis, or one late heartbeat starts an"
          + " election";
  public static final String BOUNDS_PROPORTION =
      "maxElectionMillis must be at least 5 times minHeartbeatMillis, or no timing fits between"
          + " them";
  public static final String TLS_IN_STEPS =
      "clients of a running cluster would be cut off: set tls: {allowPlaintext: true} first, both"
          + " to add tls and to remove it, and go on when all clients have changed";
  public static final String CERTIFICATE_SOURCE =
      "a certificate has one source: set either issuerRef or secretName, or leave the field out to"
          + " have the operator sign it";
  public static final String AUTH_NEEDS_TLS =
      "auth needs tls: without it passwords travel in the clear, and the operator has no"
          + " certificate to be known by; set tls first";
  public static final String AUTH_IN_STEPS =
      "clients of a running cluster would be refused: set auth.enabled to false first, which makes"
          + " the users and their Secrets, and to true when all clients use them";
  public static final String USER_ROOT =
      "root is always there, and its Secret is NAME-root: choose another name, and set root: true"
          + " for a user who may do everything";
  public static final String PERMISSION_KEYS =
      "a permission names either a prefix or a key: prefix: app/ for all keys that begin with it,"
          + " prefix: '' for all keys, key: leader for that one";
  public static final String TASK_ACT =
      "name exactly one thing to do, moveLeader, restart, replaceMember, recoverQuorum, restore or"
          + " finishImport, with {} where it needs no settings, such as restart: {}";
  public static final String TASK_FIXED =
      "a StoreTask is carried out once and can't be changed: delete it and create another one";

  public static final String BACKUP_STORAGE = "name exactly one of s3.bucket and claimName";
  public static final String BACKUP_FIXED =
      "a StoreBackup is taken once and can't be changed: create another one";
  public static final String RESTORE_FROM =
      "a StoreBackup knows where it lies: leave out storage, clusterId and file, or backup";
  public static final String RESTORE_AT = "name exactly one of time and revision";
  public static final String RESTORE_AT_BIRTH =
      "restore counts only when a StoreCluster is created: create another one, or restore this one"
          + " by a StoreTask";
  public static final String RESTORE_OR_IMPORT =
      "a cluster begins with one set of data: leave out restore or import";
  public static final String IMPORT_WAY =
      "learner can't be added or removed during an import: delete the StoreCluster and its volumes,"
          + " and create it again";
  public static final String IMPORT_AT_BIRTH =
      "import is set when a StoreCluster is created, and removed after the switch; to give it up,"
          + " delete the StoreCluster";

  private Messages() {}
}
