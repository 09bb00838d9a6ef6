package io.splashdam.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.app", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule commandsDoNotKnowEachOther = slices().matching(
                    "io.splashdam.app.(run|demo|cluster|topics|groups|records|server|offsets|configs|acls|quotas|trim|logdirs|completion|secure|doctor|apply|dump|backup|reassign|elect|verify|history)..")
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule onlyCommandsThatRunABrokerKnowIt = noClasses()
            .that()
            .resideOutsideOfPackages("io.splashdam.app.server", "io.splashdam.app.run", "io.splashdam.app.demo")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.splashdam.broker", "io.splashdam.broker.log..", "io.splashdam.broker.local..");

    @ArchTest
    static final ArchRule theRelocatedKafkaIsTheServersOwn =
            noClasses().should().dependOnClassesThat().resideInAPackage("io.splashdam.shaded..");
}
