package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.remedy.Remedy;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a new application that would write all its results again, and cannot keep its id by itself: it has been renamed and edited
 * at once, or its pipeline has been renamed.
 */
record RenameCheck(PartGraph parts, LogClient logClient) {
    private static final Logger log = LoggerFactory.getLogger(RenameCheck.class);

    /** Throws a {@link StartFailure} if an application is new, and a former one has read its input. */
    void verify() {
        for (PipelineApplication each : parts.applications()) {
            String id = each.config().applicationId();
            boolean isNew = logClient.latestCommittedOffsets(id).isEmpty();
            String usual = parts.id() + "-" + each.name();
            Predicate<String> isInput = topic -> each.inputs().contains(topic) || each.matches(topic);
            if (isNew
                    && id.equals(usual + PipelineApplication.BESIDE_SINK)
                    && offsets(usual).anyMatch(at -> isInput.test(at.getKey().topic()))) {
                throw new StartFailure(each + " and sink." + each.name() + " would both continue group " + usual
                        + "; rename the one that is new");
            }
            if (id.equals(usual)
                    && offsets(id + PipelineApplication.BESIDE_SINK).findAny().isPresent()) {
                throw new StartFailure(each + " has run beside a sink with its name; continue with " + each
                        + ".application.id=" + id + PipelineApplication.BESIDE_SINK);
            }
            for (String earlier : isNew ? possibleIds(each) : Set.<String>of()) {
                if (hasRead(earlier, each.inputs())) {
                    String key = id.equals(parts.id()) ? "application.id" : each + ".application.id";
                    throw new StartFailure(each + " would start from the beginning as " + id + ", but application "
                            + earlier + " has read its input before; continue with " + Remedy.setting(key, earlier)
                            + ", or calculate the results again with " + Remedy.RECALCULATE + ". "
                            + PipelineRemedies.besideLiveVersion());
                }
            }
        }
    }

    /** Returns the ids of the applications that {@link #verify} refuses because another id has read their input. */
    Stream<String> renamed() {
        return parts.applications().stream()
                .filter(each -> logClient
                        .latestCommittedOffsets(each.config().applicationId())
                        .isEmpty())
                .filter(each -> possibleIds(each).stream().anyMatch(earlier -> hasRead(earlier, each.inputs())))
                .map(each -> each.config().applicationId());
    }

    /** Returns the ids outside of the pipeline that the application may have had. */
    private Set<String> possibleIds(PipelineApplication application) {
        // An application that has run without a pipeline has left no record.
        Set<String> ids = new TreeSet<>(Set.of(parts.id()));
        // Many applications read the same topic, so only the results can show a predecessor.
        if (application.hasUnknownOutputs()
                || application.writtenTopics().stream().anyMatch(logClient::hasRecords)) {
            for (PipelineRecords pipeline : PipelineRecords.ofAllPipelines(logClient)) {
                String namesake = pipeline.pipelineId() + "-" + application.name();
                recordedIds(pipeline).stream()
                        .filter(id -> pipeline.pipelineId().equals(parts.id()) || id.equals(namesake))
                        .forEach(ids::add);
            }
        }
        parts.applications().forEach(each -> ids.remove(each.config().applicationId()));
        parts.connectors().forEach(each -> ids.remove(parts.id() + "-" + each.name()));
        return ids;
    }

    private static Set<String> recordedIds(PipelineRecords pipeline) {
        try {
            return pipeline.read()
                    .under(Provenance.TYPE, Part.Kind.APPLICATION.keyPrefix())
                    .keySet();
        } catch (LogAccessFailure | PipelineException e) {
            // ACLs may deny the records of another team's pipeline, and it may run another release.
            log.debug("The records of pipeline {} cannot be read", pipeline.pipelineId(), e);
            return Set.of();
        }
    }

    private boolean hasRead(String group, Set<String> topics) {
        return offsets(group)
                .anyMatch(offset -> topics.contains(offset.getKey().topic())
                        && offset.getValue() > logClient.beginningOffset(offset.getKey()));
    }

    private Stream<Map.Entry<TopicPartition, Long>> offsets(String group) {
        try {
            return logClient.latestCommittedOffsets(group).entrySet().stream();
        } catch (LogAccessFailure e) {
            // ACLs may deny a group that the pipeline does not use. Other causes also fail the start.
            log.debug("The offsets of group {} cannot be read", group, e);
            return Stream.empty();
        }
    }
}
