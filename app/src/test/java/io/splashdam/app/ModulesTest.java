package io.splashdam.app;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the direction of the dependencies between the modules, which are named by their root packages. */
class ModulesTest {
    private static final List<String> MODULES = List.of(
            "broker",
            "server",
            "kraft",
            "state",
            "streams",
            "http",
            "shell",
            "schemas",
            "registry",
            "pipeline",
            "connect",
            "parquet",
            "s3",
            "console",
            "samples",
            "perf",
            "app");

    @Test
    void modulesDependOnlyOnThoseBelowThem() {
        var modules = layeredArchitecture().consideringOnlyDependenciesInLayers();
        for (String module : MODULES) {
            modules = modules.layer(module).definedBy("io.splashdam." + module + "..");
        }
        modules.whereLayer("broker")
                .mayNotAccessAnyLayer()
                .whereLayer("state")
                .mayNotAccessAnyLayer()
                .whereLayer("http")
                .mayNotAccessAnyLayer()
                .whereLayer("server")
                .mayOnlyAccessLayers("broker")
                .whereLayer("kraft")
                .mayOnlyAccessLayers("broker", "server")
                .whereLayer("shell")
                .mayOnlyAccessLayers("broker", "http")
                .whereLayer("streams")
                .mayOnlyAccessLayers("broker", "state")
                .whereLayer("schemas")
                .mayOnlyAccessLayers("http", "streams", "broker")
                .whereLayer("registry")
                .mayOnlyAccessLayers("broker", "schemas", "http")
                .whereLayer("console")
                .mayOnlyAccessLayers("broker", "schemas")
                .whereLayer("pipeline")
                .mayOnlyAccessLayers("broker", "state", "streams", "schemas", "shell")
                .whereLayer("connect")
                .mayOnlyAccessLayers("broker", "state", "streams", "http", "pipeline")
                .whereLayer("parquet")
                .mayOnlyAccessLayers("pipeline", "connect")
                .whereLayer("s3")
                .mayOnlyAccessLayers("broker")
                .whereLayer("app")
                .mayNotBeAccessedByAnyLayer()
                .check(new ClassFileImporter()
                        .withImportOption(new ImportOption.DoNotIncludeTests())
                        .withImportOption(file -> !file.contains("/shaded/") && !file.contains("-tests.jar"))
                        .importPackages("io.splashdam"));
    }
}
