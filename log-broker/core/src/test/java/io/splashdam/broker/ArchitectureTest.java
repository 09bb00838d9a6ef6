package io.splashdam.broker;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaPackage;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Verifies the dependencies between the packages of this module. docs/internals/architecture.md describes the packages. */
class ArchitectureTest {
    private static final String ROOT = "io.splashdam.broker";

    /** The layers from top to bottom. A package may depend on the packages of lower layers only. */
    private static final List<Set<String>> LAYERS = List.of(
            Set.of(""),
            Set.of("telemetry", "monitoring"),
            Set.of("console", "replica", "maintenance", "coordinator.host", "backup.remote"),
            Set.of("peer"),
            Set.of("metrics", "local", "share"),
            Set.of("controller", "share.delivery", "coordinator.routing"),
            Set.of("coordinator.group", "coordinator.transaction"),
            Set.of("coordinator.group.offset"),
            Set.of("coordinator.group.streams", "coordinator.group.share"),
            Set.of("coordinator.group.consumer"),
            Set.of("coordinator.group.classic", "coordinator.share"),
            Set.of("coordinator", "coordinator.assignor", "quorum", "follower", "access", "quota"),
            Set.of("ring"),
            Set.of("partition", "config", "log.repair"),
            Set.of("config.security"),
            Set.of("config.setting"),
            Set.of("log.directory", "replication", "history"),
            Set.of("log.cleaner", "log.recovery"),
            Set.of("log.journal"),
            Set.of("log"),
            Set.of("log.segment"),
            Set.of("supervision", "backup", "migration"),
            Set.of("log.disk"),
            Set.of(
                    "compaction",
                    "producer",
                    "record",
                    "observe",
                    "limit",
                    "cluster",
                    "cluster.security",
                    "graph",
                    "storage",
                    "failure"));

    /** Packages without I/O, threads, clocks and random numbers. */
    private static final String[] PURE = {
        "io.splashdam.broker.record..",
        "io.splashdam.broker.compaction..",
        "io.splashdam.broker.producer..",
        "io.splashdam.broker.replication..",
        "io.splashdam.broker.cluster..",
        "io.splashdam.broker.observe..",
        "io.splashdam.broker.limit..",
        "io.splashdam.broker.share.delivery..",
        "io.splashdam.broker.coordinator.assignor..",
        "io.splashdam.broker.coordinator.group..",
        "io.splashdam.broker.coordinator.share..",
        "io.splashdam.broker.coordinator.transaction.."
    };

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(ROOT);

    @Test
    void packagesDependOnLowerLayersOnly() {
        classes().should(dependOnLowerLayersOnly()).check(CORE);
    }

    /** Windows can neither rename nor delete a file while one of these classes has opened it. */
    @Test
    void filesAreOpenedThroughNio() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching("java\\.io\\.(RandomAccessFile|File(InputStream|OutputStream|Reader|Writer))")
                .check(CORE);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("io.splashdam.(**)").should().beFreeOfCycles().check(CORE);
    }

    @Test
    void eachPackageHasALayerAndADescription() {
        List<String> missing = new ArrayList<>();
        for (JavaPackage each : CORE.getPackage(ROOT).getSubpackagesInTree()) {
            if (each.getClasses().isEmpty()) {
                continue;
            }
            if (layerOf(nameOf(each.getName())) < 0) {
                missing.add("add " + each.getName() + " to LAYERS in this class");
            }
            if (!each.isAnnotatedWith(NullMarked.class)) {
                missing.add("add a package-info.java with @NullMarked to " + each.getName());
            }
        }
        assertThat(missing).isEmpty();
    }

    @Test
    void purePackagesUseNoFilesSocketsThreadsOrLoggers() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "java.nio.file..",
                                "java.nio.channels..",
                                "java.net..",
                                "org.slf4j..",
                                "java.util.logging..")
                        .or(assignableTo(java.io.File.class))
                        .or(assignableTo(java.io.RandomAccessFile.class))
                        .or(assignableTo(Thread.class))
                        .or(assignableTo(ThreadLocal.class))
                        .or(assignableTo(Executor.class))
                        .or(assignableTo(Executors.class)))
                .check(CORE);
    }

    @Test
    void purePackagesUseNoClockAndNoRandomNumbers() {
        noClasses()
                .that()
                .resideInAnyPackage(PURE)
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .callMethod(Clock.class, "systemUTC")
                .orShould()
                .callConstructor(Random.class)
                .orShould()
                .callMethod(Math.class, "random")
                .check(CORE);
    }

    @Test
    void noMethodSleeps() {
        noClasses().should().callMethod(Thread.class, "sleep", long.class).check(CORE);
    }

    @Test
    void onlyTheRingUsesTheDisruptor() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.splashdam.broker.ring..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("com.lmax.."))
                .check(CORE);
    }

    @Test
    void coreUsesNeitherKafkaNorNetty() {
        noClasses()
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                        "org.apache.kafka..", "io.splashdam.shaded..", "io.netty..", "org.rocksdb.."))
                .check(CORE);
    }

    private static ArchCondition<JavaClass> dependOnLowerLayersOnly() {
        return new ArchCondition<>("depend only on packages of lower layers") {
            @Override
            public void check(JavaClass item, ConditionEvents events) {
                for (Dependency dependency : item.getDirectDependenciesFromSelf()) {
                    if (!dependency.getTargetClass().getPackageName().startsWith(ROOT)) {
                        continue;
                    }
                    String from = nameOf(item.getPackageName());
                    String to = nameOf(dependency.getTargetClass().getPackageName());
                    if (!mayDependOn(from, to)) {
                        events.add(SimpleConditionEvent.violated(
                                item, from + " -> " + to + ": " + dependency.getDescription()));
                    }
                }
            }
        };
    }

    private static boolean mayDependOn(String from, String to) {
        int layer = layerOf(from);
        int other = layerOf(to);
        boolean areBothAtTheBottom = layer == other && layer == LAYERS.size() - 1;
        return from.equals(to) || areBothAtTheBottom || layer < other;
    }

    /** Returns the index of the package's layer, or -1 if it has none. */
    private static int layerOf(String name) {
        for (int i = 0; i < LAYERS.size(); i++) {
            if (LAYERS.get(i).contains(name)) {
                return i;
            }
        }
        return -1;
    }

    private static String nameOf(String packageName) {
        return packageName.equals(ROOT) ? "" : packageName.substring(ROOT.length() + 1);
    }
}
