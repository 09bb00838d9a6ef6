package io.splashdam.pipeline;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.pipeline", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.pipeline.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyTheEntryClassesOfTheApiKnowItsImplementation = noClasses()
            .that()
            .resideInAPackage("io.splashdam.pipeline")
            .and()
            .doNotBelongToAnyOf(Pipeline.class, PipelineBuilder.class)
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.splashdam.pipeline.*..", "io.splashdam.streams.engine..")
                    .and(not(resideInAnyPackage("..connector"))));

    @ArchTest
    static final ArchRule theImplementationDoesNotCallTheEntryClasses = noClasses()
            .that()
            .resideInAPackage("io.splashdam.pipeline.*..")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Pipeline.class, PipelineBuilder.class);

    @ArchTest
    static final ArchRule onlyTheApiAndTheCommandsUseSavepoints = noClasses()
            .that()
            .resideOutsideOfPackages("io.splashdam.pipeline", "..command", "..savepoint")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("..savepoint");

    @ArchTest
    static final ArchRule theInterfacesOfConnectorsDependOnNoOtherPackage = noClasses()
            .that()
            .resideInAPackage("..pipeline.connector")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.splashdam.pipeline..", "io.splashdam.streams..")
                    .and(not(resideInAnyPackage("..pipeline.connector"))));

    @ArchTest
    static final ArchRule noConnectorIsKnown = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.splashdam.connect..", "io.splashdam.http..", "java.sql..");

    @ArchTest
    static final ArchRule onlyCommandsKnowTheCommandLine = noClasses()
            .that()
            .resideOutsideOfPackage("..command")
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.splashdam.shell..", "picocli..")
                    .and(not(resideInAnyPackage("io.splashdam.shell.measure"))));

    @ArchTest
    static final ArchRule onlyPortsOfTheLogAreKnown = noClasses()
            .that()
            .resideOutsideOfPackage("..command")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.splashdam.broker.local..", "io.splashdam.broker.ring..", "org.apache.kafka..")
                    // Records have Kafka's headers, and topologies its serdes.
                    .and(not(resideInAnyPackage(
                            "org.apache.kafka.common.header..", "org.apache.kafka.common.serialization..")))
                    // The keys of a pipeline are checked against the settings of Kafka's clients.
                    .and(not(nameMatching("org.apache.kafka..*(Config|ConfigDef|ConfigException)")))
                    // A dead letter that is too large is truncated.
                    .and(not(nameMatching("org.apache.kafka.common.errors.RecordTooLargeException")))
                    // A reset skips the groups that it may not describe.
                    .and(not(nameMatching("org.apache.kafka.common.errors.AuthorizationException")))
                    // The client of a schema registry reports its failures with these classes.
                    .and(not(nameMatching("org.apache.kafka.common.errors.(Serialization|Retriable)Exception"))));

    @ArchTest
    static final ArchRule theSchemasAreOptional = noClasses()
            .that()
            .doNotHaveSimpleName("SinkDecoder")
            .should()
            .accessClassesThat()
            .resideInAPackage("io.splashdam.schemas..");
}
