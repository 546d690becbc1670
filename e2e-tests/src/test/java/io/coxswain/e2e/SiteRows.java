package io.coxswain.e2e;

import static io.coxswain.e2e.SchemaRow.ENUM;
import static io.coxswain.e2e.SchemaRow.REQUIRED;
import static io.coxswain.e2e.SchemaRow.SCHEMA;
import static io.coxswain.e2e.SchemaRow.accepted;
import static io.coxswain.e2e.SchemaRow.refused;

import io.coxswain.crd.v1alpha1.Messages;
import java.util.stream.Stream;

/// Rows of [BadResourcesAreRefusedTest] for `spec.site` and its StoreTasks.
final class SiteRows {
  private static final String WEST = "name: west, peerURL: 'https://{member}.west:2380'";
  private static final String JOINS = WEST + ", join: {endpoints: ['https://a.east:2380']}";
  private static final String IMPORT = "import: {endpoints: ['http://etcd']}";

  static final String ENCRYPTED = ChangeRows.BARE + "tls: {}\n";
  static final String JOINED = site(JOINS + ", peerCertificateName: a") + "paused: true\n";

  private SiteRows() {}

  static Stream<SchemaRow> specs() {
    return Stream.of(
        accepted("a site of two", site(WEST) + "replicas: 2"),
        accepted("a port for each member", peerUrl("https://west:3238{ordinal}")),
        refused("one URL for all members", peerUrl("https://west:2380"), Messages.SITE_PEER_URL),
        refused(
            "a plaintext peer URL",
            peerUrl("http://{member}.west:2380"),
            Messages.SITE_PEER_URL_FORM),
        refused(
            "a peer URL without a port",
            peerUrl("https://{member}.west"),
            Messages.SITE_PEER_URL_FORM),
        refused("a site without a peer URL", site("name: west"), REQUIRED),
        refused("an unknown role", site(JOINS + ", role: Witness"), ENUM),
        refused("a join without endpoints", site(WEST + ", join: {endpoints: []}"), SCHEMA),
        refused(
            "a join endpoint without a port",
            site(WEST + ", join: {endpoints: ['https://a.east']}"),
            Messages.SITE_JOIN_ENDPOINTS),
        accepted("a joining tie-breaker", site(JOINS + ", role: TieBreaker")),
        refused(
            "a tie-breaker as the first site",
            site(WEST + ", role: TieBreaker"),
            Messages.TIE_BREAKER_JOINS),
        refused("a site without TLS", site(WEST).replace("tls: {}", ""), Messages.SITE_NEEDS_TLS),
        refused(
            "a site that allows plaintext",
            site(WEST).replace("tls: {}", "tls: {allowPlaintext: true}"),
            Messages.SITE_NEEDS_TLS),
        accepted("a first site that imports", site(WEST) + IMPORT),
        refused("a joining site that imports", site(JOINS) + IMPORT, Messages.SITE_OR_OTHER_DATA),
        refused(
            "a site that is a standby",
            ChangeRows.STANDBY + "site: {%s}".formatted(WEST),
            Messages.SITE_OR_OTHER_DATA));
  }

  static Stream<SchemaRow> changesOfEncrypted() {
    String east = "'site':{'name':'east','peerURL':'https://{member}.east:2380'%s}";
    return Stream.of(
        accepted("a late first site", change(east.formatted(""))),
        refused(
            "a late join",
            change(east.formatted(",'join':{'endpoints':['https://a:2380']}")),
            Messages.SITE_JOINS_AT_CREATION),
        refused(
            "a late certificate name",
            change(east.formatted(",'peerCertificateName':'a'")),
            Messages.SITE_JOINS_AT_CREATION));
  }

  static Stream<SchemaRow> changesOfJoined() {
    return Stream.of(
        accepted("another peer URL", change("'site':{'peerURL':'https://{member}.b:2380'}")),
        accepted("another role", change("'site':{'role':'Preferred'}")),
        accepted("leaving", change("'site':{'leave':true}")),
        refused("another site name", change("'site':{'name':'south'}"), Messages.SITE_FIXED),
        refused(
            "another certificate name",
            change("'site':{'peerCertificateName':'b'}"),
            Messages.SITE_FIXED),
        refused(
            "removing the certificate name",
            change("'site':{'peerCertificateName':null}"),
            Messages.SITE_FIXED),
        refused("removing join", change("'site':{'join':null}"), Messages.SITE_JOIN_STAYS),
        refused("removing site", change("'site':null"), Messages.SITE_STAYS),
        refused("hibernating a site", change("'replicas':0"), Messages.SITE_HIBERNATES));
  }

  static Stream<SchemaRow> tasks() {
    return Stream.of(
        accepted("giving up a site", "giveUpSite: {site: west}"),
        accepted("ending a turn", "endTurn: {site: west}"),
        accepted("taking ownership", "takeOwnership: {acceptDifferences: true}"),
        accepted("abandoning sites", "recoverQuorum: {abandonSites: [west, north]}"),
        refused("giving up no site", "giveUpSite: {}", REQUIRED),
        refused("an invalid site name", "endTurn: {site: West}", SCHEMA),
        refused("two operations", "takeOwnership: {}, giveUpSite: {site: a}", Messages.TASK_ACT));
  }

  private static String site(String fields) {
    return "storage: {size: 1Gi}\ntls: {}\nsite: {%s}\n".formatted(fields);
  }

  private static String peerUrl(String template) {
    return site("name: west, peerURL: '%s'".formatted(template));
  }

  private static String change(String fields) {
    return "{'spec':{%s}}".formatted(fields).replace('\'', '"');
  }
}
