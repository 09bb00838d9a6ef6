package io.splashdam.schemas;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.schemas", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.schemas.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule formatsUseNeitherFilesNorTheNetwork = noClasses()
            .that()
            .resideInAPackage("io.splashdam.schemas.format")
            .should()
            .dependOnClassesThat(resideInAnyPackage("java.nio.file..", "java.net..", "org.slf4j..")
                    .and(not(nameMatching("java\\.net\\.(URI|URLDecoder)"))));
}
