package io.coxswain.rules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

/// Our compiled classes, without the tests. Importing them takes longer than checking any rule, so all rules share one import.
final class MainClasses {
  static final JavaClasses ALL =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.coxswain");

  private MainClasses() {}

  /// Takes ArchUnit's patterns, in which `..` includes subpackages.
  static JavaClasses in(String... packages) {
    return ALL.that(resideInAnyPackage(packages));
  }
}
