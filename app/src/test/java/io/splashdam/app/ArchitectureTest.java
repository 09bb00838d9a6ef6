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

    /** Checks all modules on the class path. ADR 153 gives the reasons. */
    @ArchTest
    static void onlyOneClassBuildsHttpClients(JavaClasses unused) {
        JavaClasses all = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .withImportOption(file -> !file.contains("/shaded/") && !file.contains("-tests.jar"))
                .withImportOption(ArchitectureTest::namesJavaNet)
                .importPackages("io.splashdam");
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

    /** Selects the few classes that can break these rules, because importing all of them takes long. */
    private static boolean namesJavaNet(Location file) {
        if (!file.contains(".class")) {
            return true;
        }
        try (InputStream in = file.asURI().toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1).contains("java/net/");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
