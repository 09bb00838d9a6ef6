package io.splashdam.app.reset;

import io.splashdam.connect.pipeline.TopicDefinition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;

/**
 * Holds what the user has asked for.
 *
 * @param pipelineId the id under which the connectors run
 * @param selected the ids of the applications to reset; empty for all
 * @param emptied the topics of {@code --empty-topic}
 * @param kept the topics of {@code --keep-topic}
 * @param declared the topics of the pipeline file
 */
record Request(
        String pipelineId,
        Set<String> selected,
        Start start,
        boolean rereadsSources,
        Set<String> emptied,
        Set<String> kept,
        List<TopicDefinition> declared) {
    /** The position at which the applications start to read their inputs. */
    record Start(OffsetSpec spec, String text) {
        static final Start BEGINNING = new Start(OffsetSpec.earliest(), "its beginning");
        static final Start END = new Start(OffsetSpec.latest(), "its end");

        static Start at(Instant time) {
            return new Start(OffsetSpec.forTimestamp(time.toEpochMilli()), time.toString());
        }

        boolean isTime() {
            return spec instanceof OffsetSpec.TimestampSpec;
        }
    }
}
