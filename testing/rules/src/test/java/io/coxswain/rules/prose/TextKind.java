package io.coxswain.rules.prose;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// The kinds of files that are checked, and the parts of each that are prose.
enum TextKind {
  MARKDOWN(".*\\.md"),
  PACKAGE_INFO(".*/package-info\\.java"),
  JAVA("(?!testing/|e2e-tests/).*/src/main/java/.*\\.java"),
  MANIFEST("crds/[^/]*\\.yaml|deploy/examples/.*|helm/(?!.*/crds/).*\\.(yaml|json|txt|tpl)"),
  SCRIPT("deploy/local/(.*\\.sh|[a-z]+)");

  /// Replaces text that is not prose. Unlike a space, it does not join its neighbours into a phrase.
  static final char HIDDEN = '\0';

  private static final Pattern CODE_OR_LINK =
      Pattern.compile("`[^`\n]+`|\\]\\([^)\\s]+\\)|https?://\\S+");
  private static final Pattern JAVADOC_REFERENCE =
      Pattern.compile("\\[[\\w#.]+(\\([^)]*\\))?\\]|@param \\w+");
  private static final Pattern YAML_KEY = Pattern.compile("(?m)^[ -]*[\\w\"]+:");
  private static final Pattern SHELL_COMMENT = Pattern.compile("(?m)(^|[ \t])#( .*)?$");

  private final Pattern paths;

  TextKind(String paths) {
    this.paths = Pattern.compile(paths);
  }

  static Optional<TextKind> of(String path) {
    return Arrays.stream(values()).filter(kind -> kind.paths.matcher(path).matches()).findFirst();
  }

  boolean isDocumentation() {
    return this == MARKDOWN || this == PACKAGE_INFO;
  }

  /// Returns a text of the same length in which everything but prose is hidden.
  String prose(String content) {
    String text =
        switch (this) {
          case MARKDOWN -> content;
          case PACKAGE_INFO -> hide(JAVADOC_REFERENCE, content.replace("///", "   "));
          case JAVA -> hide(JAVADOC_REFERENCE, JavaText.sentences(content));
          case MANIFEST -> hide(YAML_KEY, content);
          case SCRIPT -> hide(SHELL_COMMENT, content);
        };
    return hide(CODE_OR_LINK, text);
  }

  private static String hide(Pattern pattern, String text) {
    return pattern
        .matcher(text)
        .replaceAll(match -> String.valueOf(HIDDEN).repeat(match.end() - match.start()));
  }
}
