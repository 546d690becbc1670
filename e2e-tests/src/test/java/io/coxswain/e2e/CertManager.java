package io.coxswain.e2e;

import java.io.File;
import java.io.IOException;

/// The real controllers of cert-manager, as a process beside the test bed. They are built when they are first needed.
final class CertManager implements AutoCloseable {
  private final Process process;
  private final String definitions;

  CertManager() throws IOException {
    String built = lastLine(TestBed.inRepository("e2e-tests/tools/build"), "cert-manager");
    String module = "github.com/cert-manager/cert-manager";
    String family = TestBed.inRepository("e2e-tests/tools/cert-manager");
    Commands.run("go", "-C", family, "mod", "download", module).ok();
    definitions =
        lastLine("go", "-C", family, "list", "-m", "-f", "{{.Dir}}", module) + "/deploy/crds";
    TestBed.kubectl("apply", "--server-side", "-f", definitions).ok();
    TestBed.type("kubectl wait --for=condition=Established -f '%s'".formatted(definitions));
    process =
        new ProcessBuilder(built + "/cert-manager")
            .redirectErrorStream(true)
            .redirectOutput(new File(TestBed.inRepository("e2e-tests/target/cert-manager.log")))
            .start();
  }

  private static String lastLine(String... command) {
    return Commands.run(command).ok().lines().toList().getLast();
  }

  /// Makes an Issuer with a new authority, which lies in the Secret of the same name.
  void authority(String name) {
    apply("Issuer", "self", "selfSigned: {}");
    certificate(name, "self", "isCA: true, commonName: " + name);
    apply("Issuer", name, "ca: {secretName: %s}".formatted(name));
  }

  /// Has a certificate issued into the Secret of the same name, and waits for it.
  ///
  /// @param fields more of its spec
  void certificate(String name, String issuer, String fields) {
    apply(
        "Certificate",
        name,
        "secretName: %s, issuerRef: {name: %s}, %s".formatted(name, issuer, fields));
    TestBed.type("kubectl wait --for=condition=Ready certificate/" + name);
  }

  private static void apply(String kind, String name, String spec) {
    TestBed.type(
        """
        kubectl apply -f - <<'END'
        apiVersion: cert-manager.io/v1
        kind: %s
        metadata: {name: %s}
        spec: {%s}
        END
        """
            .formatted(kind, name, spec));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    TestBed.kubectl("delete", "-f", definitions).ok();
    TestBed.type("kubectl delete secret -l controller.cert-manager.io/fao");
  }
}
