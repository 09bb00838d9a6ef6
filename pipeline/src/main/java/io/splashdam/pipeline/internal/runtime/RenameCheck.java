package io.splashdam.pipeline.internal.runtime;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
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

/** Refuses an application that would write all its results again, because it or its pipeline has been renamed. */
record RenameCheck(PartGraph parts, LogClient logClient) {
    private static final Logger log = LoggerFactory.getLogger(RenameCheck.class);

    /** Throws a {@link StartFailure} if an application is new, and seems to have had another id. */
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
                            + ", or calculate the results again with " + Remedy.RECALCULATE);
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

    /** Returns the groups outside of the pipeline whose names the application may have had. */
    private Set<String> possibleIds(PipelineApplication application) {
        // This is the id of an application without a name.
        Set<String> ids = new TreeSet<>(Set.of(parts.id()));
        // A similar name alone proves nothing, because many applications read the same topic.
        if (application.hasUnknownOutputs()
                || application.writtenTopics().stream().anyMatch(logClient::hasRecords)) {
            ids.addAll(logClient.groups(
                    group -> group.startsWith(parts.id() + "-") || group.endsWith("-" + application.name())));
        }
        parts.applications().forEach(each -> ids.remove(each.config().applicationId()));
        parts.connectors().forEach(each -> ids.remove(parts.id() + "-" + each.name()));
        return ids;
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
