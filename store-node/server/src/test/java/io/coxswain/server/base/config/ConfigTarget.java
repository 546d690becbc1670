package io.coxswain.server.base.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.server.sim.FuzzTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Whatever somebody writes starts a member or is refused in one line. An input holds arguments and variables, one a line, and after a
/// line `---` the configuration file.
public final class ConfigTarget implements FuzzTarget {
  private static final String FILE_BELOW = "\n---\n";
  private static final List<String> EXAMPLES =
      List.of(
          """
          --name=a
          --initial-cluster=a=http://a:2380,b=http://b_1:2380,
          --initial-advertise-peer-urls=http://a:2380\
          """,
          """
          -listen-client-urls
          http://[::1]:2379,http://127.0.0.1:0
          ETCD_ADVERTISE_CLIENT_URLS=HTTP://milvus_etcd:2379\
          """,
          """
          --feature-gates=CompactHashCheck=true,LeaseCheckpoint=false
          --log-outputs=stderr,a.log\
          """,
          """
          --snapshot-count=0x10
          --quota-backend-bytes=8_000
          --auto-compaction-retention=1h30m\
          """,
          """
          --pre-vote
          ETCD_CERT_FILE=
          ETCD_AUTO_TLS=False
          ETCD_CORS=*
          --experimental-x=1
          ETCD_NMAE=x\
          """,
          """
          --config-file=c.yml
          ---
          name: 'a'
          heartbeat-interval: 100
          log-outputs: [stderr]
          """,
          """
          --config-file=c.yml
          ---
          {"name": "a", "initial-cluster": "a=http://localhost:2380"}\
          """,
          """
          ETCD_CONFIG_FILE=c.yml
          ---
          client-transport-security:
            cert-file:
            auto-tls: false
          peer-transport-security: {}
          grpc-keepalive-interval: 7200000000000
          strict-reconfig-check: yes
          unknown: {a: [1, 2]}
          """);

  @Override
  public List<byte[]> examples() {
    Stream<String> defaults =
        Stream.of(Flag.values()).map(flag -> flag.option() + "=" + flag.defaultValue());
    return Stream.concat(EXAMPLES.stream(), defaults).map(text -> text.getBytes(UTF_8)).toList();
  }

  @Override
  public void take(byte[] input) {
    String[] parts = new String(input, UTF_8).split(FILE_BELOW, 2);
    List<String> arguments = new ArrayList<>();
    Map<String, String> environment = new HashMap<>();
    for (String line : parts[0].split("\n", -1)) {
      int equals = line.indexOf('=');
      if (line.startsWith("ETCD_") && equals > 0) {
        environment.put(line.substring(0, equals), line.substring(equals + 1));
      } else {
        arguments.add(line);
      }
    }
    try {
      NodeConfig config =
          NodeConfig.read(arguments, environment, _ -> parts.length > 1 ? parts[1] : "");
      assertThat(config.name()).isNotBlank();
    } catch (ConfigRefused refused) {
      assertThat(refused.getMessage()).isNotBlank().hasLineCount(1);
    }
  }
}
