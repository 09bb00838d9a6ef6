package io.splashdam.console;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.console", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.console.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule decisionsDoNotUseTheBroker = noClasses()
            .that()
            .resideInAnyPackage(
                    "..console.snapshot",
                    "..console.watch",
                    "..console.diagram",
                    "..console.filter",
                    "..console.placement")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.splashdam.broker",
                    "io.splashdam.broker.local",
                    "io.splashdam.broker.coordinator.host",
                    "io.splashdam.broker.maintenance",
                    "io.splashdam.broker.monitoring",
                    "io.splashdam.broker.peer",
                    "io.splashdam.broker.replica",
                    "java.nio.file..");
}
