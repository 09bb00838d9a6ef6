package io.splashdam.server;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.netty.channel.FileRegion;

/** Checks the dependencies between the packages of this module, as described in docs/internals/architecture.md. */
@AnalyzeClasses(packages = "io.splashdam.server", importOptions = ArchitectureTest.ThisModule.class)
class ArchitectureTest {
    private static final String KAFKA = "org.apache.kafka..";

    /** Excludes the classes of core. */
    static final class ThisModule implements ImportOption {
        @Override
        public boolean includes(Location location) {
            return location.contains("/server/target/classes/");
        }
    }

    @ArchTest
    static final ArchRule packagesDependOnLowerLayersOnly = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .withOptionalLayers(true)
            .layer("api")
            .definedBy("io.splashdam.server.api..")
            .layer("server")
            .definedBy("io.splashdam.server")
            .layer("console")
            .definedBy("io.splashdam.server.console..")
            .layer("forward")
            .definedBy("io.splashdam.server.forward..")
            .layer("peer")
            .definedBy("io.splashdam.server.peer..")
            .layer("login")
            .definedBy("io.splashdam.server.login..")
            .layer("sasl")
            .definedBy("io.splashdam.server.sasl..")
            .layer("tls")
            .definedBy("io.splashdam.server.tls..")
            .layer("outgoing")
            .definedBy("io.splashdam.server.outgoing..")
            .layer("wire")
            .definedBy("io.splashdam.server.wire..")
            .layer("net")
            .definedBy("io.splashdam.server.net..")
            .whereLayer("server")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("api")
            .mayOnlyBeAccessedByLayers("server")
            .whereLayer("forward")
            .mayOnlyBeAccessedByLayers("api")
            .whereLayer("peer")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("console")
            .mayOnlyBeAccessedByLayers("server")
            .whereLayer("login")
            .mayOnlyBeAccessedByLayers("server", "peer")
            .whereLayer("sasl")
            .mayOnlyBeAccessedByLayers("login")
            .whereLayer("tls")
            .mayOnlyBeAccessedByLayers("login", "peer")
            .whereLayer("outgoing")
            .mayOnlyBeAccessedByLayers("forward", "peer", "login")
            .whereLayer("wire")
            .mayOnlyBeAccessedByLayers("api", "login", "peer")
            .whereLayer("net")
            .mayOnlyBeAccessedByLayers("wire", "api", "console", "server", "peer", "login");

    /** The router uses the areas, and the areas share only the package request. */
    @ArchTest
    static final ArchRule areasOfTheApiAreIndependent = slices().matching("io.splashdam.server.api.(*)..")
            .should()
            .notDependOnEachOther()
            .ignoreDependency(alwaysTrue(), resideInAPackage("io.splashdam.server.api.request"));

    @ArchTest
    static final ArchRule noCircles =
            slices().matching("io.splashdam.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule nettyIsForTheNetworkPackages = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.splashdam.server.net..",
                    "io.splashdam.server.wire..",
                    "io.splashdam.server.console..",
                    "io.splashdam.server.peer..",
                    "io.splashdam.server.login..",
                    "io.splashdam.server.tls..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..")
            .allowEmptyShould(true);

    @ArchTest
    static final ArchRule fileRegionIsForNet = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.server.net..")
            .should()
            .dependOnClassesThat()
            .areAssignableTo(FileRegion.class);

    @ArchTest
    static final ArchRule netKnowsNoKafka = noClasses()
            .that()
            .resideInAPackage("io.splashdam.server.net..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(KAFKA, "io.splashdam.broker.record..", "io.splashdam.broker.cluster..");

    @ArchTest
    static final ArchRule kafkaIsForWireAndApi = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.splashdam.server.wire..",
                    "io.splashdam.server.api..",
                    "io.splashdam.server.forward..",
                    "io.splashdam.server.peer..",
                    "io.splashdam.server.login..",
                    "io.splashdam.server.outgoing..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(KAFKA);

    @ArchTest
    static final ArchRule apiKnowsOnlyMessagesAndErrorsOfKafka = noClasses()
            .that()
            .resideInAPackage("io.splashdam.server.api..")
            .should()
            .dependOnClassesThat(com.tngtech.archunit.base.DescribedPredicate.describe(
                    "are Kafka's, but neither messages nor what messages consist of",
                    type -> type.getPackageName().startsWith("org.apache.kafka")
                            && !type.getPackageName().equals("org.apache.kafka.common.message")
                            && !type.getPackageName().equals("org.apache.kafka.common.protocol")
                            && !type.getSimpleName().startsWith("ImplicitLinkedHash") // what messages' lists inherit
                            && !type.getName().equals("org.apache.kafka.common.Uuid")))
            .allowEmptyShould(true);
}
