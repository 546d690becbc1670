package io.coxswain.tools.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.api.schedule.Schedule;
import io.coxswain.api.text.SafeText;
import io.coxswain.api.text.SecretOptions;
import io.coxswain.api.text.UrlText;
import io.coxswain.client.Failures;
import io.coxswain.server.node.ToolSupport;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// The program behind `coxswain-store backup`, `import`, `diagnose`, `export`, `rebuild`, `feature-level`, `smoke-test` and `standby`.
public final class Commands {
  private Commands() {}

  public static void main(String[] arguments) {
    List<String> given = List.of(arguments);
    if (!ToolSupport.printVersionIfRequested(given)) {
      ToolSupport.logToConsole();
      System.exit(run(given));
    }
  }

  /// Returns the exit code.
  private static int run(List<String> arguments) {
    // The JDK's HTTP server offers these settings only as system properties.
    System.setProperty("jdk.httpserver.maxConnections", "200");
    System.setProperty("sun.net.httpserver.nodelay", "true");
    return commandLine().execute(arguments.toArray(String[]::new));
  }

  static CommandLine commandLine() {
    CommandSpec backupSpec = CommandSpec.create();
    backupSpec
        .usageMessage()
        .description("Back up a cluster to object storage, and restore it to a point in time.");
    CommandLine backup =
        new CommandLine(backupSpec)
            .addSubcommand(new RunCommand())
            .addSubcommand(new ListCommand())
            .addSubcommand(new ExportCommand())
            .addSubcommand(new RestoreBackupCommand())
            .addSubcommand(new HistoryCommand())
            .addSubcommand(new RestorePrefixCommand())
            .addSubcommand(new SearchCommand())
            .addSubcommand(new IdleCommand());
    CommandSpec standbySpec = CommandSpec.create();
    standbySpec
        .usageMessage()
        .description("Replicate a primary into a standby cluster, and switch between them.");
    CommandLine standby =
        new CommandLine(standbySpec)
            .addSubcommand(new SeedCommand())
            .addSubcommand(new StandbyRunCommand())
            .addSubcommand(new StandbyStatusCommand())
            .addSubcommand(new PromoteCommand())
            .addSubcommand(new FenceCommand())
            .addSubcommand(new CheckBootstrapCommand())
            .addSubcommand(new LostWritesCommand());
    CommandSpec program =
        CommandSpec.create()
            .name("coxswain-store")
            .version(ToolSupport.version().lines().toArray(String[]::new))
            .scopeType(CommandLine.ScopeType.INHERIT)
            .mixinStandardHelpOptions(true);
    return new CommandLine(program)
        .addSubcommand("backup", backup)
        .addSubcommand("standby", standby)
        .addSubcommand(new ImportCommand())
        .addSubcommand(new DiagnoseCommand())
        .addSubcommand(new SmokeTestCommand())
        .addSubcommand(new ExportDataDirectoryCommand())
        .addSubcommand(new RebuildCommand())
        .addSubcommand(new FeatureLevelCommand())
        // The kubectl plugin's names for commands of `backup` and `standby`.
        .addSubcommand(new HistoryCommand())
        .addSubcommand(new PromoteCommand())
        .addSubcommand(new FenceCommand())
        .addSubcommand(new LostWritesCommand())
        .setOut(new PrintWriter(System.out, true, UTF_8))
        .setErr(new PrintWriter(System.err, true, UTF_8))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExpandAtFiles(false)
        .registerConverter(Schedule.class, Commands::parseSchedule)
        .registerConverter(Duration.class, Commands::parseDuration)
        .setParameterExceptionHandler((wrong, arguments) ->
            fail(
                "%s (see %s --help)"
                    .formatted(
                        SecretOptions.redact(
                            String.valueOf(wrong.getMessage()), List.of(arguments)),
                        wrong.getCommandLine().getCommandSpec().qualifiedName())))
        .setExecutionExceptionHandler((failed, command, _) -> {
          command
              .getErr()
              .println(SafeText.document(UrlText.redactUserInfo(Failures.describe(failed))));
          return 1;
        });
  }

  private static Schedule parseSchedule(String text) {
    try {
      return new Schedule(text);
    } catch (IllegalArgumentException wrong) {
      throw new CommandLine.TypeConversionException("'%s': %s".formatted(text, wrong.getMessage()));
    }
  }

  private static Duration parseDuration(String text) {
    if (!text.matches("[1-9]\\d{0,4}[hd]")) {
      throw new CommandLine.TypeConversionException(
          "expected a number of hours or days, such as 36h or 14d");
    }
    return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
  }

  static int fail(String message) {
    System.err.println(SafeText.document(UrlText.redactUserInfo(message)));
    return 1;
  }

  /// Halts the process, which must not appear healthy after a worker thread has crashed.
  static void haltOnCrash(Thread thread, Throwable error) {
    Runtime.getRuntime()
        .halt(fail("exiting because the thread " + thread.getName() + " crashed: " + error));
  }
}
