package io.coxswain.crd.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.CustomResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The committed definitions, and the pages about them, are what the model generates. After a change of the model:
/// `./mvnw -pl crds test -Dcoxswain.rewrite=true`, then review the diff like code.
class CommittedDefinitionTest {
  @ParameterizedTest
  @ValueSource(strings = {".", "../helm/coxswain/crds", "../helm/coxswain/charts/crds/crds"})
  void isWhatTheModelGenerates(String directory) throws IOException {
    compare(Path.of(directory, "coxswain.dev_storeclusters.yaml"), StoreCluster.class);
    compare(Path.of(directory, "coxswain.dev_storetasks.yaml"), StoreTask.class);
    compare(Path.of(directory, "coxswain.dev_storebackups.yaml"), StoreBackup.class);
  }

  @ParameterizedTest
  @ValueSource(classes = {StoreCluster.class, StoreTask.class, StoreBackup.class})
  void theReferenceTellsEveryField(Class<? extends CustomResource<?, ?>> model) throws IOException {
    CustomResourceDefinition definition = GeneratedDefinition.load(model);
    compare(
        Path.of("../docs/reference", definition.getSpec().getNames().getSingular() + ".md"),
        ReferencePage.of(definition));
  }

  private static void compare(Path committed, Class<? extends CustomResource<?, ?>> model)
      throws IOException {
    compare(committed, GeneratedDefinition.yaml(model));
  }

  private static void compare(Path committed, String generated) throws IOException {
    if (Boolean.getBoolean("coxswain.rewrite")) {
      Files.createDirectories(committed.toAbsolutePath().getParent());
      Files.writeString(committed, generated);
    }
    assertThat(committed)
        .as("rewrite with ./mvnw -pl crds test -Dcoxswain.rewrite=true")
        .hasContent(generated);
  }
}
