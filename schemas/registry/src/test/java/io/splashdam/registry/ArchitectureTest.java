package io.splashdam.registry;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.splashdam.registry", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String DECISIONS =
            ".*\\.(Catalog|Change|Configuration|Deletion|Parser|Registration|Schema|Settings|Submission)(\\$.*)?";

    @ArchTest
    static final ArchRule decisionsUseNoBrokerFilesThreadsClocksOrLoggers = classes()
            .that()
            .haveNameMatching(DECISIONS)
            .should()
            .onlyDependOnClassesThat()
            .haveNameMatching(DECISIONS + "|.*\\.Refusal|\\[.*|io\\.splashdam\\.(broker\\.limit|schemas\\.format)\\..*"
                    + "|java\\.(lang\\.(?!System|Thread)|util\\.(?!concurrent)|security|nio\\.charset).*"
                    + "|org\\.(jspecify|pcollections).*|com\\.fasterxml\\.jackson\\.annotation.*");

    @ArchTest
    static final ArchRule replayParsesNoSchemas = noClasses()
            .that()
            .haveNameMatching(".*\\.(Catalog|Replica)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(Parser|Registration)|io\\.splashdam\\.schemas\\..*");
}
