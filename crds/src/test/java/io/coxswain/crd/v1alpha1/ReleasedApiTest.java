package io.coxswain.crd.v1alpha1;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Programs that were compiled against a release of this module keep working.
class ReleasedApiTest {
  private static final String PACKAGE = StoreCluster.class.getPackageName();
  private static final Path RELEASED = Path.of("src/test/resources/released-api.txt");

  /// With `-Dcoxswain.released=true`, it first adds today's signatures. It never removes one.
  @Test
  void releasedConstructorsMethodsAndFieldsExist() throws Exception {
    Set<String> present = new TreeSet<>();
    publicClasses().forEach(type -> signatures(type).forEach(present::add));
    Set<String> missing = new TreeSet<>(Files.readAllLines(RELEASED));
    if (Boolean.getBoolean("coxswain.released")) {
      missing.addAll(present);
      Files.write(RELEASED, missing);
    }
    assertThat(missing).isNotEmpty();
    missing.removeAll(present);
    assertThat(missing)
        .as("released signatures; after adding a field, keep the old constructor as deprecated")
        .isEmpty();
  }

  @Test
  void everyRecordHasCopyMethodsAndOneCurrentConstructor() throws Exception {
    assertThat(publicClasses().stream().filter(Class::isRecord))
        .isNotEmpty()
        .allSatisfy(type -> {
          assertThat(type.getInterfaces()).extracting(Class::getSimpleName).contains("With");
          assertThat(type.getConstructors())
              .filteredOn(constructor -> !constructor.isAnnotationPresent(Deprecated.class))
              .hasSize(1);
        });
  }

  /// Builders are left out: their methods follow from the record's accessors, which are listed.
  private static List<Class<?>> publicClasses() throws IOException, ClassNotFoundException {
    List<Class<?>> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(Path.of("target/classes", PACKAGE.replace('.', '/')))) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString().replace(".class", "");
        Class<?> type = Class.forName(PACKAGE + "." + name);
        if (Modifier.isPublic(type.getModifiers())
            && !type.getNestHost().getName().endsWith("Builder")) {
          found.add(type);
        }
      }
    }
    return found;
  }

  private static Stream<String> signatures(Class<?> type) {
    Stream<String> constructors =
        Arrays.stream(type.getConstructors()).map(constructor -> "new" + parameters(constructor));
    Stream<String> fields =
        Arrays.stream(type.getFields())
            .map(field -> name(field.getGenericType()) + " " + field.getName());
    Stream<String> methods =
        Arrays.stream(type.getMethods())
            .filter(method -> method.getDeclaringClass().getPackageName().equals(PACKAGE))
            .filter(method -> !List.of("equals", "hashCode", "toString").contains(method.getName()))
            .map(ReleasedApiTest::signature);
    return Stream.concat(constructors, Stream.concat(fields, methods))
        .map(member -> name(type) + ": " + member);
  }

  private static String signature(Method method) {
    return "%s%s %s%s"
        .formatted(
            Modifier.isStatic(method.getModifiers()) ? "static " : "",
            name(method.getGenericReturnType()),
            method.getName(),
            parameters(method));
  }

  private static String parameters(Executable executable) {
    return Arrays.stream(executable.getGenericParameterTypes())
        .map(ReleasedApiTest::name)
        .collect(joining(", ", "(", ")"));
  }

  private static String name(Type type) {
    return type.getTypeName().replace(PACKAGE + ".", "").replaceAll("java\\.(lang|util)\\.", "");
  }
}
