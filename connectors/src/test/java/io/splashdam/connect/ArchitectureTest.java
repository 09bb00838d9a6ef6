package io.splashdam.connect;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.connect", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.connect.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule connectorsDoNotKnowEachOther = slices().matching("io.splashdam.connect.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(resideInAnyPackage("..types"), resideInAnyPackage("io.splashdam.connect.."))
            .ignoreDependency(resideInAnyPackage("io.splashdam.connect.."), resideInAnyPackage("..format", "..table"));

    @ArchTest
    static final ArchRule connectorsDoNotRunPipelines = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..pipeline.internal.command",
                    "..pipeline.internal.savepoint",
                    "..pipeline.internal.reset",
                    "..pipeline.internal.runtime");

    @ArchTest
    static final ArchRule formatsArePure = noClasses()
            .that()
            .resideInAPackage("io.splashdam.connect.format..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.net..", "org.slf4j..", "java.util.concurrent..");

    @ArchTest
    static final ArchRule onlyPortsOfTheLogAreKnown = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.splashdam.broker.local..", "io.splashdam.broker.ring..", "org.apache.kafka..")
                    // Records have Kafka's headers.
                    .and(not(resideInAnyPackage("org.apache.kafka.common.header.."))));

    @ArchTest
    static final ArchRule theSchemasAreOptional =
            noClasses().should().accessClassesThat().resideInAPackage("io.splashdam.schemas..");
}
