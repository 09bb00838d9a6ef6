package io.splashdam.pipeline;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.Set;
import java.util.TreeSet;

@AnalyzeClasses(packages = "io.splashdam.pipeline", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String ENGINE = "io.splashdam.streams.engine.";
    private static final int MAX_ENGINE_CLASSES = 40;

    /**
     * The classes of the engine that this module may use, with their nested types (docs/internals/design/pipelines.md).
     */
    private static final Set<String> ENGINE_CLASSES = Set.of(
            // The interface that the engine has for pipelines. Its package-info describes it.
            "pipeline.ApplicationTotals",
            "pipeline.GroupOffsets",
            "pipeline.ManagedApplication",
            "pipeline.RecordPaths",
            "pipeline.SerdeFormat",
            "pipeline.StoredApplication",
            "pipeline.SubTopologyOrder",
            "pipeline.TopologyCode",
            "pipeline.TopologyOutline",
            // What a ManagedApplication returns.
            "app.StartPreview",
            "app.Supervision",
            "changes.Rescaling",
            "order.ReplayTimes",
            // The ports of the log.
            "log.Election",
            "log.HostBroker",
            "log.InputLimit",
            "log.LogAdmin",
            "log.LogClient",
            // Reading and writing records.
            "log.CompactedTopic",
            "log.OutputTransaction",
            "log.RecordSource",
            "log.RowReceiver",
            "log.SourceBatch",
            "operator.Row",
            "task.Outputs",
            // Failures.
            "log.CommitFailure",
            "log.LogAccessFailure",
            "operator.FailedRecord",
            "plan.StartFailure",
            // Formats that one side writes and the other side reads.
            "log.InputHistory",
            "log.SnapshotLog",
            "log.SnapshotState",
            "log.ResetState",
            "source.LineHeader",
            "order.SnapshotHeader",
            "order.PositionHeader",
            // The progress of a reader, which sinks report as applications do.
            "commit.EndOffsetCheck",
            "metrics.InputLags",
            "metrics.ThisProcess",
            // The order of parts, which is also that of sub-topologies.
            "graph.WritersFirst");

    /** If this fails, give a class of {@code engine.pipeline} a method that answers the question in plain values. */
    @ArchTest
    static void onlyListedClassesOfTheEngineAreUsed(JavaClasses classes) {
        Set<String> violations = new TreeSet<>();
        Set<String> unused = new TreeSet<>(ENGINE_CLASSES);
        classes.forEach(from -> from.getDirectDependenciesFromSelf().forEach(dependency -> {
            String name = dependency.getTargetClass().getBaseComponentType().getName();
            // Remedies are only texts, which all modules above the engine share.
            if (name.startsWith(ENGINE) && !name.startsWith(ENGINE + "remedy.")) {
                String topLevel = name.substring(ENGINE.length()).replaceFirst("[$].*", "");
                unused.remove(topLevel);
                if (!ENGINE_CLASSES.contains(topLevel)) {
                    violations.add(dependency.getDescription());
                }
            }
        }));
        assertThat(violations).isEmpty();
        assertThat(unused).as("the listed classes that are no longer used").isEmpty();
        assertThat(ENGINE_CLASSES).hasSizeLessThanOrEqualTo(MAX_ENGINE_CLASSES);
    }

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.pipeline.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyTheEntryClassesOfTheApiKnowItsImplementation = noClasses()
            .that()
            .resideInAPackage("io.splashdam.pipeline")
            .and()
            .doNotBelongToAnyOf(Pipeline.class, PipelineBuilder.class)
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.splashdam.pipeline.*..", "io.splashdam.streams.engine..")
                    // A summary names the command that sends skipped results.
                    .and(not(resideInAnyPackage("..connector", "..remedy"))));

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
            // A start rescales state that has got more threads (docs/internals/design/exchange.md).
            .dependOnClassesThat(resideInAPackage("..savepoint").and(not(simpleName("RescaleForThreads"))));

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
