package io.splashdam.perf;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import org.apache.kafka.common.TopicPartition;

@AnalyzeClasses(packages = "io.splashdam.perf", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyOnePackageUsesKafkasClient = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.perf.kafka..")
            .should()
            .dependOnClassesThat(resideInAPackage("org.apache.kafka..")
                    // The API of topologies uses these.
                    .and(not(resideInAPackage("org.apache.kafka.common.serialization")))
                    .and(not(equivalentTo(TopicPartition.class))));

    @ArchTest
    static final ArchRule onlyOnePackageUsesTheBroker = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.perf.embedded..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.splashdam.broker",
                    "io.splashdam.broker.local..",
                    "io.splashdam.broker.ring..",
                    "io.splashdam.broker.coordinator.host",
                    "io.splashdam.broker.maintenance",
                    "io.splashdam.broker.monitoring",
                    "io.splashdam.broker.peer",
                    "io.splashdam.broker.replica");

    /** There is one harness for topologies, which is the package {@code topology}. */
    @ArchTest
    static final ArchRule perfStreamsLeavesRunsToTheDriver = noClasses()
            .that()
            .haveSimpleNameStartingWith("StreamsLoad")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.splashdam.broker..", "io.splashdam.streams.embedded");
}
