package io.splashdam.state;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.state", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    @ArchTest
    static final ArchRule onlyOnePackageUsesRocksDb = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.state.rocksdb..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.rocksdb..");

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule theContractKnowsNoBackend = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.splashdam.state",
                    "io.splashdam.state.store",
                    "io.splashdam.state.index",
                    "io.splashdam.state.cache")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.splashdam.state.rocksdb..", "io.splashdam.state.memory..", "io.splashdam.state.changelog..");

    @ArchTest
    static final ArchRule onlyTheRocksDbPackageTouchesFiles = noClasses()
            .that()
            .resideOutsideOfPackage("io.splashdam.state.rocksdb..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.net..", "org.slf4j..");
}
