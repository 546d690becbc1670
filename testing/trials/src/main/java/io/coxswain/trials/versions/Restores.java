package io.coxswain.trials.versions;

import io.coxswain.api.etcd.SnapshotRequest;
import io.coxswain.api.etcd.SnapshotResponse;
import io.coxswain.harness.MemberProcess;
import io.coxswain.harness.ProcessCluster;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;

/// Restores archives and snapshot files into clusters of one member, with the tools and the member of one build.
///
/// @param home receives a directory for each restore
public record Restores(Build build, Path home) {
  /// Does what `etcdctl snapshot save` does.
  public static Path saveSnapshot(MemberProcess member, Path file) throws IOException {
    Iterator<SnapshotResponse> pieces =
        member.maintenance().snapshot(SnapshotRequest.getDefaultInstance());
    try (OutputStream out = Files.newOutputStream(file)) {
      while (pieces.hasNext()) {
        pieces.next().getBlob().writeTo(out);
      }
    }
    return file;
  }

  /// Restores a snapshot file with its revisions and history. The caller closes the running member.
  public MemberProcess ofFile(String name, Path file) throws IOException, InterruptedException {
    return restore(name, List.of("restore", "--from=" + file, "--bump-revision=0"));
  }

  /// Restores an archive with its revisions and history. The caller closes the running member.
  ///
  /// @param target flags such as `--backup` and `--revision`; none for the latest state
  public MemberProcess ofArchive(String name, BackupAgent agent, String... target)
      throws IOException, InterruptedException {
    return restore(
        name,
        Stream.of(
                List.of("backup", "restore", "--bump-revision=0"),
                agent.storageFlags(),
                List.of(target),
                List.of("--"))
            .flatMap(List::stream)
            .toList());
  }

  /// Replays the Raft log that all agents archived, from the first snapshot on, and compares the
  /// result with a member of the idle cluster.
  void requireWholeArchive(BackupAgent agent, MemberProcess source)
      throws IOException, InterruptedException {
    List<String> expected = source.content().data(true);
    agent.awaitArchived(Instant.now());
    try (MemberProcess restored =
        ofArchive(
            "whole-archive",
            agent,
            "--backup=" + agent.backups().getFirst().getId(),
            "--revision=" + source.readIndex())) {
      ContentLines.requireEqual(
          "The content of the restored archive", expected, restored.content().data(true));
    }
  }

  private MemberProcess restore(String name, List<String> command)
      throws IOException, InterruptedException {
    ProcessCluster cluster = new ProcessCluster(home, List.of(name), List.of());
    MemberProcess member = cluster.member(name);
    List<String> arguments = new ArrayList<>(command);
    arguments.add("--name=" + name);
    arguments.add("--data-dir=" + member.data());
    arguments.add("--initial-advertise-peer-urls=" + cluster.peerUrl(name));
    arguments.add("--initial-cluster=" + cluster.listOf(List.of(name)));
    build.run(home.resolve(name).resolve("restore.log"), arguments);
    build.start(member);
    SampleData.logIn(member);
    return member;
  }
}
