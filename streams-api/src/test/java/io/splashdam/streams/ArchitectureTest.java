package io.splashdam.streams;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.Source;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.streams.engine.graph.Reachable;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.errors.TaskCorruptedException;
import io.splashdam.streams.processor.assignment.TaskAssignor;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.header.internals.RecordHeaders;

/** Verifies the dependencies between the packages of this module. docs/internals/architecture.md describes the packages. */
@AnalyzeClasses(packages = "io.splashdam.streams", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String ROOT = "io.splashdam.streams.";
    private static final DescribedPredicate<JavaClass> TOOLS =
            resideInAnyPackage(ROOT + "embedded", ROOT + "picture", ROOT + "http");
    private static final DescribedPredicate<JavaClass> API = resideInAnyPackage("io.splashdam.streams..")
            .and(not(resideInAnyPackage(ROOT + "engine..").or(TOOLS)));

    private static final Pattern IMPORT = Pattern.compile("import (?:static )?(io[.]splashdam[.][a-z.]+)[.][A-Z]\\w*");

    private static final List<String> ENTRY_CLASSES = List.of(
            "FunctionCodec",
            "IsoTimes",
            "JsonCodec",
            "KafkaStreams",
            "LogConnection",
            "MockProcessorContext",
            "MockTask",
            "QueryableStoreTypes",
            "Stores",
            "StreamsBuilder",
            "StreamsConfig",
            "TestInputTopic",
            "TestOutputTopic",
            "TimeText",
            "Topology",
            "TopologyConfig",
            "TopologyTestDriver");

    /** The layers outside of the API from top to bottom. A package may depend on the packages of lower layers only. */
    private static final List<Set<String>> LAYERS = List.of(
            Set.of("embedded"),
            Set.of("http"),
            Set.of("engine.pipeline"),
            Set.of("engine.query"),
            Set.of("engine.app", "engine.testing"),
            Set.of("engine.group", "engine.localstate", "engine.monitor"),
            Set.of("engine.migration"),
            Set.of("engine.changes"),
            Set.of("engine.settings"),
            Set.of("engine.kafka"),
            Set.of("engine.runtime"),
            Set.of("engine.commit", "engine.restore"),
            Set.of("engine.input"),
            Set.of("engine.log"),
            Set.of("engine.plan"),
            Set.of("engine.assignment", "engine.dsl"),
            Set.of("engine.pattern"),
            Set.of("engine.async", "engine.delay", "engine.exchange", "engine.matcher", "engine.timer"),
            Set.of("engine.task"),
            Set.of("engine.processor"),
            Set.of("engine.operator.foreignkey"),
            Set.of("engine.operator.join", "engine.operator.window"),
            Set.of("engine.operator.table"),
            Set.of("engine.operator"),
            Set.of("engine.stores.own"),
            Set.of("engine.stores", "picture"),
            Set.of("engine.stores.typed"),
            Set.of("engine.time"),
            Set.of("engine.order"),
            Set.of("engine.plan.order"),
            Set.of("engine.source", "engine.watermark"),
            Set.of("engine.topology"),
            Set.of("engine.serde"),
            Set.of("engine.graph", "engine.metrics", "engine.values"),
            Set.of("engine.remedy"));

    @ArchTest
    static void packagesDependOnLowerLayersOnly(JavaClasses classes) {
        Set<String> violations = new TreeSet<>();
        for (JavaClass from : classes) {
            if (API.test(from)) {
                continue;
            }
            assertThat(layer(from.getPackageName()))
                    .as("the layer of %s", from.getPackageName())
                    .isNotNegative();
            for (Dependency dependency : from.getDirectDependenciesFromSelf()) {
                JavaClass to = dependency.getTargetClass();
                if (breaksLayers(from.getPackageName(), to.getPackageName())) {
                    violations.add(from.getName() + " -> " + to.getName());
                }
            }
        }
        assertThat(violations).isEmpty();
    }

    /** Class files do not show the imports that serve only a link in Javadoc. */
    @ArchTest
    static void packagesImportLowerLayersOnly(JavaClasses classes) throws IOException {
        Set<String> violations = new TreeSet<>();
        for (JavaClass from : classes) {
            if (API.test(from) || !from.isTopLevelClass()) {
                continue;
            }
            Path folder = Path.of("src/main/java", from.getPackageName().split("[.]"));
            String source = Files.readString(
                    folder.resolve(from.getSource().flatMap(Source::getFileName).orElseThrow()));
            IMPORT.matcher(source)
                    .results()
                    .filter(imported -> breaksLayers(from.getPackageName(), imported.group(1)))
                    .forEach(imported -> violations.add(from.getName() + ": " + imported.group()));
        }
        assertThat(violations).isEmpty();
    }

    private static boolean breaksLayers(String from, String to) {
        return layer(to) >= 0 && layer(to) <= layer(from) && !to.equals(from);
    }

    private static int layer(String packageName) {
        return IntStream.range(0, LAYERS.size())
                .filter(index -> LAYERS.get(index).stream().anyMatch(name -> packageName.equals(ROOT + name)))
                .findFirst()
                .orElse(-1);
    }

    /** The engine implements the API, so that a dependency on these classes would bypass the layers. */
    @ArchTest
    static final ArchRule engineDoesNotCallApplications = noClasses()
            .that()
            .resideInAPackage("io.splashdam.streams.engine..")
            .and()
            .resideOutsideOfPackages(ROOT + "engine.app", ROOT + "engine.pipeline")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(KafkaStreams.class, TopologyTestDriver.class, StreamsBuilder.class, Topology.class);

    @ArchTest
    static final ArchRule onlyThePlannerPlans = noClasses()
            .that()
            .resideOutsideOfPackage(ROOT + "engine.plan..")
            .should()
            .callCodeUnitWhere(DescribedPredicate.describe(
                    "a plan is created or a graph is rewritten",
                    call -> (call.getTargetOwner().getSimpleName() + "." + call.getName())
                            .matches("(Order|Task|Execution)Plan[.](<init>|alone|of.*)|ProcessorTopology[.]edited")));

    /** The exceptions read the planned graph to wire their own part. Add a new analysis to the planner instead. */
    @ArchTest
    static final ArchRule onlyThePlannerAnalysesGraphs = noClasses()
            .that()
            .resideOutsideOfPackages(
                    ROOT + "engine.plan..", ROOT + "engine.topology", ROOT + "engine.changes", ROOT + "engine.graph")
            .and()
            .haveNameNotMatching(
                    ".*[.](CallPaths|DelayedStores|EndOfInput|JoinPlacement|KeyChecks|RecordPaths.*|SubTopologyOrder|TaskClock|TopologyOutline)")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Upstream.class, Reachable.class);

    @ArchTest
    static final ArchRule onlyEntryPointsOfTheApiRunTopologies = noClasses()
            .that(API)
            .and()
            .resideOutsideOfPackage("io.splashdam.streams")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.splashdam.streams.engine.query..",
                    "io.splashdam.streams.engine.app..",
                    "io.splashdam.streams.engine.group..",
                    "io.splashdam.streams.engine.localstate..",
                    "io.splashdam.streams.engine.monitor..",
                    "io.splashdam.streams.engine.runtime..",
                    "io.splashdam.streams.engine.commit..",
                    "io.splashdam.streams.engine.restore..",
                    "io.splashdam.streams.engine.input..",
                    "io.splashdam.streams.engine.log..",
                    "io.splashdam.streams.engine.plan..",
                    "io.splashdam.streams.engine.kafka..",
                    "io.splashdam.streams.engine.task..",
                    "io.splashdam.streams.engine.processor..",
                    "io.splashdam.streams.engine.operator..");

    /** The packages of the API have the cycles that they have in Kafka Streams. Only these classes call the engine. */
    @ArchTest
    static final ArchRule onlyListedClassesOfTheApiUseTheEngine = noClasses()
            .that(API)
            .and()
            .haveNameNotMatching(".*[.](" + String.join("|", ENTRY_CLASSES) + ")([$].*)?")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(ROOT + "engine..");

    /** The relocated artifact contains the API and the engine only. */
    @ArchTest
    static final ArchRule apiAndEngineNeedNoTools =
            noClasses().that(not(TOOLS)).should().dependOnClassesThat(TOOLS);

    @ArchTest
    static final ArchRule onlyOnePackageUsesTheBroker = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.streams.embedded..")
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.splashdam.broker.local..",
                            "io.splashdam.broker",
                            "io.splashdam.broker.coordinator.host",
                            "io.splashdam.broker.maintenance",
                            "io.splashdam.broker.monitoring",
                            "io.splashdam.broker.peer",
                            "io.splashdam.broker.replica",
                            "io.splashdam.broker.record..",
                            "io.splashdam.broker.ring..")
                    // The format of blocks, which the engine shares with the commands and the console.
                    .and(not(JavaClass.Predicates.belongToAnyOf(
                            RowBlock.class, RowBlock.Kind.class, io.splashdam.broker.record.RecordHeader.class))));

    /** Other packages may use the records of Kafka's clients, and the API may create clients. */
    @ArchTest
    static final ArchRule onlyOnePackageUsesKafkasClients = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.streams.engine.kafka..")
            .and()
            .doNotBelongToAnyOf(
                    KafkaClientSupplier.class,
                    DefaultKafkaClientSupplier.class,
                    TaskCorruptedException.class,
                    TaskAssignor.class)
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.apache.kafka.clients..")
                    .and(not(belongToAnyOf(ConsumerRecord.class, ProducerRecord.class, RecordMetadata.class))));

    /** Kafka has no public implementation of headers, and none of the protocol of streams groups. */
    @ArchTest
    static final ArchRule ofKafkaOnlyWhatIsPublic = noClasses()
            .that()
            .haveNameNotMatching(".*[.]kafka[.]Streams(Member|GroupData)")
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.apache.kafka..internals..")
                    .and(not(belongToAnyOf(RecordHeader.class, RecordHeaders.class))));

    /** The options of RocksDB are only passed on to the application's {@link RocksDBConfigSetter}. */
    @ArchTest
    static final ArchRule noRocksDbAndNoNettyHere = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage("org.rocksdb..", "io.netty..", "com.lmax..")
                    .and(not(belongToAnyOf(org.rocksdb.Options.class))));

    @ArchTest
    static final ArchRule graphOperatorsAndTasksArePure = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.splashdam.streams.engine.topology..",
                    "io.splashdam.streams.engine.operator..",
                    "io.splashdam.streams.engine.task..",
                    "io.splashdam.streams.engine.serde..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "java.nio.file..", "java.net..", "org.slf4j..", "java.time..", "java.util.concurrent..");
}
