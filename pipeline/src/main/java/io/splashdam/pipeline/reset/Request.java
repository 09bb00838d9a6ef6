package io.splashdam.pipeline.reset;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.definition.TopicDefinition;
import java.util.List;
import java.util.function.UnaryOperator;
import org.slf4j.LoggerFactory;

/**
 * Holds what the user has asked for.
 *
 * @param pipelineId the id under which the connectors run
 * @param declared the declared topics of the pipeline
 * @param idOf returns the id of an application that the options name
 */
public record Request(
        String pipelineId, List<TopicDefinition> declared, UnaryOperator<String> idOf, ResetOptions options) {
    /** A note can say that results are lost, and a program may never read the report. */
    public ResetReport logNotes(ResetReport report) {
        if (options.logsNotes && !options.isDryRun) {
            report.notes().forEach(note -> LoggerFactory.getLogger(Reset.class).warn("{}", note));
        }
        return report;
    }
}
