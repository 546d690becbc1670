package io.coxswain.tools.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coxswain.api.backup.Manifest;
import io.coxswain.api.backup.SearchResult;
import io.coxswain.api.backup.WriterRecord;
import io.coxswain.tools.archive.Archive;
import io.coxswain.tools.archive.Archives;
import io.coxswain.tools.archive.Codec;
import io.coxswain.tools.archive.Scratch;
import io.coxswain.tools.archive.Times;
import io.coxswain.tools.storage.DirectoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierBackupsTest {

  @TempDir Path storage;
  @TempDir Path work;

  private static final Instant NOW = Instant.ofEpochSecond(1000);

  @Test
  void onlyTheArchivesOfTheNameAreFoundTheNewestFirst() throws IOException {
    try (Scratch scratch = Scratch.createIn(work)) {
      Archives archives = new Archives(new DirectoryStore(storage), Codec.PLAIN, scratch);
      assertThat(search(archives)).isEmpty();
      put(archives.get("a1", 1), "shop/config", 2);
      put(archives.get("a2", 1), "shop/config", 1);
      put(archives.get("a2", 2), "shop/config", 4);
      put(archives.get("b1", 1), "billing/config", 3);

      assertThat(search(archives))
          .extracting(SearchResult.History::getClusterId)
          .containsExactly("a2.2", "a1", "a2.1");
    }
  }

  @ParameterizedTest
  @CsvSource({"990, false, true", "990, true, false", "900, false, false"})
  void aWriterLivesUntilItStopsOrFallsSilent(long renewedAt, boolean released, boolean living)
      throws IOException {
    try (Scratch scratch = Scratch.createIn(work)) {
      Archives archives = new Archives(new DirectoryStore(storage), Codec.PLAIN, scratch);
      put(archives.get("a1", 1), "shop/config", 2);
      archives
          .get("a1", 1)
          .writerFile()
          .write(
              WriterRecord.newBuilder()
                  .addAddresses("config:2379")
                  .setRenewedAt(Times.toTimestamp(Instant.ofEpochSecond(renewedAt)))
                  .setReleased(released)
                  .build());

      assertThat(search(archives).getFirst().getLivingWriter()).isEqualTo(living);
    }
  }

  @Test
  void anArchiveOfUnknownOriginFailsTheSearch() throws IOException {
    try (Scratch scratch = Scratch.createIn(work)) {
      put(
          new Archives(new DirectoryStore(storage), Codec.PLAIN, scratch).get("a1", 1),
          "shop/config",
          2);
      try (Stream<Path> files = Files.walk(storage)) {
        for (Path manifest : files.filter(file -> file.toString().endsWith(".json")).toList()) {
          Files.writeString(manifest, "damaged");
        }
      }

      assertThatThrownBy(
              () -> search(new Archives(new DirectoryStore(storage), Codec.PLAIN, scratch)))
          .hasMessageContaining("no readable manifest");
    }
  }

  private static List<SearchResult.History> search(Archives archives) throws IOException {
    return EarlierBackups.search(archives, "shop/config", NOW).getHistoriesList();
  }

  private void put(Archive archive, String cluster, long second) throws IOException {
    String id = Archive.backupIdAt(Instant.ofEpochSecond(second));
    archive.putSnapshot(id, Files.writeString(work.resolve("snapshot"), "data"));
    archive.putManifest(Manifest.newBuilder().setId(id).setClusterName(cluster).build());
  }
}
