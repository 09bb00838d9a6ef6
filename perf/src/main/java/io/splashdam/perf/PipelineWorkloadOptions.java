package io.splashdam.perf;

import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.pipeline.PipelineComparison;
import io.splashdam.shell.CommandFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** Defines the options of {@code perf compare} for whole pipelines, and refuses those that would have no effect on them. */
final class PipelineWorkloadOptions {
    private static final long QUICK_ROWS = 1_000_000;
    private static final long FULL_ROWS = 4_000_000;

    /** The expected results are kept in memory. */
    private static final long MAX_ROWS = 100_000_000;

    private static final List<String> OPTIONS_OF_OTHER_WORKLOADS =
            List.of("--cluster", "--against", "--set", "--kafka-set", "--app", "--kafka-app", "--max-warm-ups");

    @Option(
            names = "--rows",
            paramLabel = "COUNT",
            description = "Rows of input for the workloads 'pipeline' (default: 4000000; 1000000 with --quick).")
    private @Nullable Long rows;

    static boolean selectsPipelines(List<String> workloads) {
        return workloads.stream().anyMatch(PipelineComparison::isSelectedBy);
    }

    void validate(List<String> workloads, ParseResult given) {
        if (selectsPipelines(workloads)) {
            requireOnlyPipelines(workloads, given);
        } else if (rows != null) {
            throw CommandFailure.usage("--rows applies only to pipelines", "add --workloads pipeline, or use --scale");
        }
        if (rows != null && (rows < 1 || rows > MAX_ROWS)) {
            throw CommandFailure.usage("--rows " + rows + " is out of range", "use 1 to " + MAX_ROWS);
        }
    }

    private static void requireOnlyPipelines(List<String> workloads, ParseResult given) {
        for (String word : workloads) {
            if (!PipelineComparison.isSelectedBy(word)) {
                throw CommandFailure.usage(
                        "--workloads: '" + word + "' cannot be combined with pipelines", "run two commands");
            }
        }
        for (String option : OPTIONS_OF_OTHER_WORKLOADS) {
            if (given.hasMatchedOption(option)) {
                throw CommandFailure.usage(option + " does not apply to pipelines", "omit it");
            }
        }
    }

    long rows(Bench bench) {
        return rows == null ? bench.amount(QUICK_ROWS, FULL_ROWS) : rows;
    }
}
