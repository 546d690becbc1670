package io.coxswain.rules.prose;

import io.coxswain.harness.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Searches a checkout for rejected phrases and for exceptions that match nothing.
final class ProseCheck {
  private final WordList terms;
  private final WordList termsAndHistory;
  private final List<ListFile.Line> exceptions;

  ProseCheck(Path lists) throws IOException {
    List<ListFile.Line> termLines = ListFile.read(lists.resolve("terms.txt"));
    List<ListFile.Line> historyLines = ListFile.read(lists.resolve("history.txt"));
    terms = new WordList(termLines);
    termsAndHistory =
        new WordList(Stream.concat(termLines.stream(), historyLines.stream()).toList());
    exceptions = ListFile.read(lists.resolve("exceptions.txt"));
  }

  /// Returns one line for each problem.
  List<String> problems(Path root) throws IOException {
    List<String> problems = new ArrayList<>();
    Set<ListFile.Line> unused = new LinkedHashSet<>(exceptions);
    for (Path file : Checkout.sourceFiles(root)) {
      String path = root.relativize(file).toString();
      Optional<TextKind> kind = TextKind.of(path);
      if (kind.isEmpty()) {
        continue;
      }
      String content = Files.readString(file);
      WordList words = kind.get().isDocumentation() ? termsAndHistory : terms;
      for (WordList.Match match : words.find(kind.get().prose(content))) {
        Optional<ListFile.Line> exception = exceptionFor(path, content, match.offset());
        if (exception.isPresent()) {
          unused.remove(exception.get());
        } else {
          long line = content.substring(0, match.offset() + 1).lines().count();
          problems.add("%s:%d: \"%s\": %s".formatted(path, line, match.phrase(), match.advice()));
        }
      }
    }
    for (ListFile.Line exception : unused) {
      problems.add(
          "exceptions.txt: \"%s\" in %s matches nothing: delete the exception"
              .formatted(exception.right(), exception.left()));
    }
    return problems;
  }

  /// An exception applies if it names the file and its text covers the start of the match.
  private Optional<ListFile.Line> exceptionFor(String path, String content, int offset) {
    return exceptions.stream()
        .filter(exception -> ("/" + path).endsWith("/" + exception.left()))
        .filter(exception -> {
          int start = content.lastIndexOf(exception.right(), offset);
          return start >= 0 && offset < start + exception.right().length();
        })
        .findFirst();
  }
}
