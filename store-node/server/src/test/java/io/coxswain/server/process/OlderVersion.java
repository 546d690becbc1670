package io.coxswain.server.process;

import io.coxswain.harness.Checkout;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.instruction.InvokeInstruction;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/// A copy of this build that does not know one type of entry. Feature levels keep a real release from receiving such an entry.
final class OlderVersion {
  private OlderVersion() {}

  /// Installs the copy in a new directory, and returns its launcher.
  static Path withoutLeaseGrants(Path home) throws IOException {
    Path build = Checkout.launcher().toRealPath().resolve("../..").normalize();
    try (Stream<Path> files = Files.walk(build)) {
      for (Path file : files.filter(each -> !each.toString().endsWith(".aot")).toList()) {
        Path copy = home.resolve(build.relativize(file));
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        if (copy.getFileName().toString().startsWith("coxswain-store-server-")) {
          forgetLeaseGrants(copy);
        }
      }
    }
    return home.resolve("bin/coxswain-store");
  }

  private static void forgetLeaseGrants(Path jar) throws IOException {
    CodeTransform forget =
        (code, element) -> {
          if (element instanceof InvokeInstruction call
              && call.name().equalsString("hasLeaseGrant")) {
            code.pop().iconst_0();
          } else {
            code.with(element);
          }
        };
    try (FileSystem classes = FileSystems.newFileSystem(jar)) {
      Path decoder = classes.getPath("io/coxswain/server/statemachine/apply/Request.class");
      ClassFile format = ClassFile.of();
      Files.write(
          decoder,
          format.transformClass(
              format.parse(decoder), ClassTransform.transformingMethodBodies(forget)));
    }
  }
}
