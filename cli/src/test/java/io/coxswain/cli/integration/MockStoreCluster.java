package io.coxswain.cli.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.coxswain.operator.apiserver.RecordingApiServer;
import java.util.Base64;
import java.util.Map;

/// The objects of the StoreCluster `shop/config` on a [RecordingApiServer], with pods that lead to the [SharedMembers].
final class MockStoreCluster implements AutoCloseable {
  static final String UID = "0b7e6f3c-uid-of-config";

  final RecordingApiServer api = new RecordingApiServer();
  private final SharedMembers members;

  MockStoreCluster(SharedMembers members) {
    this.members = members;
    api.refuse("watch /nodes", "the user has permissions only in the namespace");
    update(
        """
        spec:
          replicas: 3
          storage: {size: 1Gi}
          pod: {env: [{name: API_KEY, value: hush}]}
        status:
          observedGeneration: 1
          bootstrapped: true
          clusterId: "%s"
          genesis: [config-0, config-1, config-2]
          version: {current: 9.0.0, target: 9.0.0, image: "store:9.0.0", defaults: {version: 9.0.0, repository: store}}
          members:
          - {name: config-0, role: Voter, phase: Running, zone: zone-a, node: node-0}
          - {name: config-1, role: Voter, phase: Running, zone: zone-b, node: node-1}
          - {name: config-2, role: Voter, phase: Running, zone: zone-c, node: node-2, lastError: no space left}
          conditions:
          - {type: Available, status: "True", reason: QuorumHealthy, message: available}
          - {type: Progressing, status: "False", reason: Reconciled, message: nothing to change}
        """
            .formatted(members.clusterId()));
    owned("apps/v1", "StatefulSet", "config", "spec: {replicas: 3}");
    owned("v1", "ConfigMap", "config-genesis", "data: {members: 'config-0,config-1,config-2'}");
    for (String pod : SharedMembers.PODS) {
      api.forward(pod, members.member(pod).clientPort());
      owned(
          "v1",
          "Pod",
          pod,
          """
          spec: {nodeName: node-%s, containers: [{name: store}]}
          status:
            phase: Running
            podIP: %s
            conditions: [{type: Ready, status: "True"}]
            containerStatuses: [{name: store, restartCount: 0, state: {running: {}}}]
          """
              .formatted(SharedMembers.PODS.indexOf(pod), members.podIp(pod)));
    }
  }

  /// Merges YAML into the StoreCluster.
  void update(String fields) {
    api.apply(
        """
        apiVersion: coxswain.dev/v1alpha1
        kind: StoreCluster
        metadata: {name: config, namespace: shop, uid: %s, generation: 1, resourceVersion: "1"}
        """
                .formatted(UID)
            + fields);
  }

  /// Merges YAML into an object that belongs to the StoreCluster.
  void owned(String apiVersion, String kind, String name, String fields) {
    api.apply(
        """
        apiVersion: %1$s
        kind: %2$s
        metadata:
          name: %3$s
          namespace: shop
          uid: uid-of-%2$s-%3$s
          resourceVersion: "1"
          labels: {coxswain.dev/cluster: config}
          ownerReferences: [{apiVersion: coxswain.dev/v1alpha1, kind: StoreCluster, name: config, uid: %4$s, controller: true}]
        """
                .formatted(apiVersion, kind, name, UID)
            + fields);
  }

  /// Forwards to the ports that require a client certificate.
  void requireTls() {
    update("spec: {tls: {}}");
    for (String pod : SharedMembers.PODS) {
      api.forward(pod, members.tlsPort(pod));
      api.apply(
          "kind: Pod\nmetadata: {name: %s, namespace: shop, annotations: {coxswain.dev/transport: TLS}}"
              .formatted(pod));
    }
  }

  /// Makes the StoreCluster the site east of three sites.
  void addSites() {
    update(
        """
        spec:
          site: {name: east, peerURL: "https://{member}.east:2380"}
        status:
          sites:
            owner: west
            turn: west
            members:
            - {name: config-0, site: east, peerURL: "https://config-0.east:2380"}
            - {name: config-west-0, site: west, peerURL: "https://west:23800"}
            - {name: config-north-0, site: north, peerURL: "https://north:23800"}
        """);
  }

  void secret(String name, Map<String, String> entries) {
    ObjectNode data = JsonNodeFactory.instance.objectNode();
    entries.forEach(
        (key, value) -> data.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    owned("v1", "Secret", name, "data: " + data);
  }

  @Override
  public void close() {
    api.close();
  }
}
