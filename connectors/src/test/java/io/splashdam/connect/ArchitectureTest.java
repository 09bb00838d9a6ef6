package io.splashdam.connect;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

@AnalyzeClasses(packages = "io.splashdam.connect", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final String[] FORMATS = {
        "io.splashdam.connect.format..",
        "io.splashdam.connect.internal.format..",
        "io.splashdam.connect.internal.parse.."
    };

    private static final String[] FOR_ALL_CONNECTORS = {"..internal.types", "..internal.migration"};

    /** Puts the API of a connector and its implementation into one slice. */
    private static final SliceAssignment CONNECTORS = new SliceAssignment() {
        private final Pattern name = Pattern.compile("io\\.splashdam\\.connect\\.(?:internal\\.)?(\\w+).*");

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            Matcher matcher = name.matcher(type.getPackageName());
            return matcher.matches() ? SliceIdentifier.of(matcher.group(1)) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "connectors";
        }
    };

    @ArchTest
    static final ArchRule packagesHaveNoCycles =
            slices().matching("io.splashdam.connect.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule connectorsHaveNoCycles =
            slices().assignedFrom(CONNECTORS).should().beFreeOfCycles();

    @ArchTest
    static final ArchRule connectorsDoNotKnowEachOther = slices().assignedFrom(CONNECTORS)
            .should()
            .notDependOnEachOther()
            .ignoreDependency(resideInAnyPackage(FOR_ALL_CONNECTORS), resideInAnyPackage("io.splashdam.connect.."))
            .ignoreDependency(
                    resideInAnyPackage("io.splashdam.connect.."),
                    resideInAnyPackage(FORMATS).or(resideInAnyPackage("..internal.table")));

    @ArchTest
    static final ArchRule implementationsDoNotKnowTheirApi = noClasses()
            .that(resideInAnyPackage("..connect.internal..").and(not(resideInAnyPackage(FOR_ALL_CONNECTORS))))
            .should()
            .dependOnClassesThat(resideInAnyPackage("io.splashdam.connect.*").and(not(resideInAnyPackage(FORMATS))));

    @ArchTest
    static final ArchRule publicPackagesContainOnlyTheApi = classes()
            .that()
            .resideInAPackage("io.splashdam.connect.*")
            .and()
            .areTopLevelClasses()
            .and()
            .doNotHaveSimpleName("package-info")
            .should()
            .bePublic();

    @ArchTest
    static final ArchRule connectorsDoNotRunPipelines = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..pipeline.internal.command",
                    "..pipeline.internal.savepoint",
                    "..pipeline.internal.reset",
                    "..pipeline.internal.runtime");

    /** The messages of connectors contain values, columns and file names, so they need an {@code EscapingLogger}. */
    @ArchTest
    static final ArchRule loggersEscapeControlCharacters =
            noClasses().should().dependOnClassesThat().haveFullyQualifiedName("org.slf4j.LoggerFactory");

    @ArchTest
    static final ArchRule formatsArePure = noClasses()
            .that()
            .resideInAnyPackage(FORMATS)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.net..", "org.slf4j..", "java.util.concurrent..");

    @ArchTest
    static final ArchRule onlyPortsOfTheLogAreKnown = noClasses()
            .should()
            .dependOnClassesThat(resideInAnyPackage(
                            "io.splashdam.broker.local..", "io.splashdam.broker.ring..", "org.apache.kafka..")
                    // Records have Kafka's headers.
                    .and(not(resideInAnyPackage("org.apache.kafka.common.header.."))));

    @ArchTest
    static final ArchRule theSchemasAreOptional =
            noClasses().should().accessClassesThat().resideInAPackage("io.splashdam.schemas..");
}
