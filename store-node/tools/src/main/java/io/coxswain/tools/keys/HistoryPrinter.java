package io.coxswain.tools.keys;

import com.google.protobuf.ByteString;
import io.coxswain.api.mvcc.Event;
import io.coxswain.api.mvcc.KeyValue;
import io.coxswain.api.text.KeyText;
import io.coxswain.server.cluster.backup.Replica;
import java.io.PrintWriter;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;

/// Prints changes as they are found, one per line.
public final class HistoryPrinter {
  private static final String ROW = "%-10s  %-24s  %-12s  %-9s  %-12s  %s%s%n";
  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

  private final PrintWriter out;
  private final Format format;
  private final boolean values;
  private long count;

  /// A table, or one JSON object per line.
  public enum Format {
    TEXT,
    JSON
  }

  public HistoryPrinter(PrintWriter out, Format format, boolean values) {
    this.out = out;
    this.format = format;
    this.values = values;
  }

  public long count() {
    return count;
  }

  void print(Replica.Change change, Instant time) {
    boolean put = change.event().getType() == Event.EventType.PUT;
    String operation = put ? "put" : "delete";
    Optional<ByteString> value =
        Optional.of(change.event().getKv().getValue()).filter(_ -> put && values);
    switch (format) {
      case TEXT -> printRow(change, time, operation, value);
      case JSON -> printJson(change, time, operation, value);
    }
    count++;
  }

  /// @throws IllegalStateException if a line could not be written
  void flush() {
    if (out.checkError()) {
      throw new IllegalStateException(
          "the history is incomplete because the output cannot be written");
    }
  }

  private void printRow(
      Replica.Change change, Instant time, String operation, Optional<ByteString> value) {
    if (count == 0) {
      out.printf(
          ROW, "REVISION", "TIME", "USER", "OPERATION", "REQUEST", "KEY", values ? "  VALUE" : "");
    }
    KeyValue changed = change.event().getKv();
    out.printf(
        ROW,
        changed.getModRevision(),
        TIME.format(time),
        change.user().isEmpty() ? "-" : KeyText.formatName(ByteString.copyFromUtf8(change.user())),
        operation,
        change.request(),
        KeyText.formatName(changed.getKey()),
        value.map(bytes -> "  " + KeyText.formatValue(bytes)).orElse(""));
  }

  private void printJson(
      Replica.Change change, Instant time, String operation, Optional<ByteString> value) {
    KeyValue changed = change.event().getKv();
    out.printf(
        "{\"revision\":%s,\"time\":\"%s\",\"user\":\"%s\",\"operation\":\"%s\",\"request\":\"%s\",\"key\":\"%s\"%s}%n",
        changed.getModRevision(),
        TIME.format(time),
        KeyText.formatValue(ByteString.copyFromUtf8(change.user()))
            .replace("\\", "\\\\")
            .replace("\"", "\\\""),
        operation,
        change.request(),
        base64(changed.getKey()),
        value.map(bytes -> ",\"value\":\"%s\"".formatted(base64(bytes))).orElse(""));
  }

  private static String base64(ByteString bytes) {
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }
}
