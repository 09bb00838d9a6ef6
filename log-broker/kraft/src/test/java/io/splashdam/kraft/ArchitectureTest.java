package io.splashdam.kraft;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Checks the dependencies between the packages of this module, as described in docs/internals/architecture.md. */
@AnalyzeClasses(packages = "io.splashdam.kraft", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesDependOnLowerLayersOnly = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitecture()
            .layer("kraft")
            .definedBy("..kraft")
            .layer("controller")
            .definedBy("..kraft.controller")
            .layer("lifecycle")
            .definedBy("..kraft.lifecycle")
            .layer("raft")
            .definedBy("..kraft.raft")
            .layer("formation")
            .definedBy("..kraft.formation")
            .layer("storage")
            .definedBy("..kraft.storage")
            .layer("metadata")
            .definedBy("..kraft.metadata")
            .layer("rpc")
            .definedBy("..kraft.rpc")
            .layer("concurrent")
            .definedBy("..kraft.concurrent")
            .whereLayer("kraft")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("controller")
            .mayOnlyBeAccessedByLayers("kraft")
            .whereLayer("lifecycle")
            .mayOnlyBeAccessedByLayers("kraft")
            .whereLayer("raft")
            .mayOnlyBeAccessedByLayers("kraft", "controller", "lifecycle")
            .whereLayer("rpc")
            .mayOnlyAccessLayers("concurrent")
            .whereLayer("storage")
            .mayNotAccessAnyLayer()
            .whereLayer("metadata")
            .mayNotAccessAnyLayer()
            .whereLayer("concurrent")
            .mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule decisionsArePure = noClasses()
            .that()
            .resideInAPackage("..kraft.metadata")
            .or()
            .haveNameMatching(".*\\.(Formation|BrokerLifecycle|IsrMessages)")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.net..", "java.nio.file..", "java.time..", "java.util.concurrent..", "org.slf4j..");
}
