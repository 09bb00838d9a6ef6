package io.splashdam.perf;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.features.FeatureComparison;
import io.splashdam.perf.compare.pipeline.PipelineComparison;
import io.splashdam.shell.CommandFailure;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** Defines the options of {@code perf compare} for whole pipelines and for features, and refuses those that would have no effect on them. */
final class PipelineWorkloadOptions {
    private static final long QUICK_ROWS = 1_000_000;
    private static final long FULL_ROWS = 4_000_000;

    /** The expected results are kept in memory. */
    private static final long MAX_ROWS = 100_000_000;

    private static final List<String> OPTIONS_OF_OTHER_WORKLOADS =
            List.of("--cluster", "--against", "--set", "--kafka-set", "--app", "--kafka-app");

    @Option(
            names = "--rows",
            paramLabel = "COUNT",
            description =
                    "Rows of input for the workloads 'pipeline' (default: 4000000; 1000000 with --quick), and of the"
                            + " large input for 'features'.")
    private @Nullable Long rows;

    static boolean selectsPipelines(List<String> workloads) {
        return workloads.stream().anyMatch(PipelineComparison::isSelectedBy);
    }

    static boolean selectsFeatures(List<String> workloads) {
        return workloads.stream().anyMatch(FeatureComparison::isMeantBy);
    }

    void validate(List<String> workloads, ParseResult given) {
        if (selectsPipelines(workloads)) {
            requireOnly("pipelines", PipelineComparison::isSelectedBy, workloads, given);
            refuse("--max-warm-ups", "pipelines", given);
        } else if (selectsFeatures(workloads)) {
            requireOnly("features", FeatureComparison::isMeantBy, workloads, given);
            workloads.forEach(PipelineWorkloadOptions::requireKnownFeature);
        } else if (rows != null) {
            throw CommandFailure.usage(
                    "--rows applies only to pipelines and features", "add --workloads pipeline, or use --scale");
        }
        if (rows != null && (rows < 1 || rows > MAX_ROWS)) {
            throw CommandFailure.usage("--rows " + rows + " is out of range", "use 1 to " + MAX_ROWS);
        }
    }

    private static void requireOnly(
            String kind, Predicate<String> isOfKind, List<String> workloads, ParseResult given) {
        for (String word : workloads) {
            if (!isOfKind.test(word)) {
                throw CommandFailure.usage(
                        "--workloads: '" + word + "' cannot be combined with " + kind, "run two commands");
            }
        }
        OPTIONS_OF_OTHER_WORKLOADS.forEach(option -> refuse(option, kind, given));
    }

    private static void refuse(String option, String kind, ParseResult given) {
        if (given.hasMatchedOption(option)) {
            throw CommandFailure.usage(option + " does not apply to " + kind, "omit it");
        }
    }

    private static void requireKnownFeature(String word) {
        if (!FeatureComparison.isSelectedBy(word)) {
            throw CommandFailure.usage(
                    "--workloads: '" + word + "' is unknown",
                    "choose from " + String.join(", ", FeatureComparison.workloads()));
        }
    }

    /** Returns the value of {@code --rows}, if it was given. */
    @Nullable
    Long givenRows() {
        return rows;
    }

    long rows(Bench bench) {
        return rows == null ? bench.amount(QUICK_ROWS, FULL_ROWS) : rows;
    }
}
