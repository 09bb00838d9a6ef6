package io.splashdam.app;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.splashdam.http.HttpSender;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

@AnalyzeClasses(packages = "io.splashdam.app", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule commandsDoNotKnowEachOther = slices().matching("io.splashdam.app.(*)..")
            .that(describe(
                    "are not shared",
                    slice -> !Set.of("layout", "registry", "share", "stopped", "worker")
                            .contains(slice.getNamePart(1))))
            .should()
            .notDependOnEachOther();

    @ArchTest
    static final ArchRule onlyCommandsThatRunABrokerKnowIt = noClasses()
            .that()
            .resideOutsideOfPackages(
                    "io.splashdam.app.server",
                    "io.splashdam.app.stopped",
                    "io.splashdam.app.worker",
                    "io.splashdam.app.repair",
                    "io.splashdam.app.demo")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.splashdam.broker",
                    "io.splashdam.broker.log..",
                    "io.splashdam.broker.local..",
                    "io.splashdam.broker.coordinator.host",
                    "io.splashdam.broker.maintenance",
                    "io.splashdam.broker.monitoring",
                    "io.splashdam.broker.peer",
                    "io.splashdam.broker.replica");

    @ArchTest
    static final ArchRule theRelocatedKafkaIsTheServersOwn =
            noClasses().should().dependOnClassesThat().resideInAPackage("io.splashdam.shaded..");

    /** Checks all modules on the class path. The reasons are in docs/internals/design/connectors.md. */
    @ArchTest
    static void onlyOneClassBuildsHttpClients(JavaClasses unused) {
        JavaClasses all = classesThatName("java/net/");
        noClasses()
                .that()
                .doNotBelongToAnyOf(HttpSender.class)
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(HttpClient.class)
                .check(all);
        noClasses()
                .that()
                .haveNameNotMatching(".*\\.(sasl.SigningKeys|rocksdb.NativeLibrary|app.Artifact)")
                .should()
                .callMethod(URL.class, "openConnection")
                .orShould()
                .callMethod(URL.class, "openStream")
                .because("only readers of files and resources may open URLs")
                .check(all);
    }

    /** With two cores, the common pool has one thread, which the program that embeds us may block. Checks all modules too. */
    @ArchTest
    static void nothingRunsInTheCommonPool(JavaClasses unused) {
        noClasses()
                .should()
                .callMethodWhere(describe("is asynchronous, and names no executor", call -> {
                    var target = call.getTarget();
                    return target.getOwner().getName().startsWith("java.util.concurrent.Complet")
                            && target.getName().matches(".*Async|delayedExecutor")
                            && target.getRawParameterTypes().stream()
                                    .noneMatch(type -> type.isEquivalentTo(Executor.class));
                }))
                .check(classesThatName("Async", "delayedExecutor"));
    }

    /** Selects the few classes that can break a rule, because importing all of them takes long. */
    private static JavaClasses classesThatName(String... texts) {
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(file -> !file.contains("/shaded/") && !file.contains("-tests.jar"))
                .withImportOption(file -> containsAny(file, texts))
                .importPackages("io.splashdam");
    }

    private static boolean containsAny(Location file, String... texts) {
        if (!file.contains(".class")) {
            return true;
        }
        try (InputStream in = file.asURI().toURL().openStream()) {
            return Stream.of(texts).anyMatch(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1)::contains);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
