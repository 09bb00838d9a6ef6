package io.splashdam.pipeline.internal.runtime;

import static io.splashdam.pipeline.internal.runtime.TopicRetention.CLEANUP;
import static io.splashdam.pipeline.internal.runtime.TopicRetention.LAG_MS;
import static io.splashdam.pipeline.internal.runtime.TopicRetention.RETENTION_MS;

import io.splashdam.pipeline.PipelinePlan.Input;
import io.splashdam.pipeline.PipelinePlan.Size;
import io.splashdam.pipeline.PipelinePlan.Storage;
import io.splashdam.pipeline.Recalculation;
import io.splashdam.pipeline.ResetReport.Step;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.remedy.Remedy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes the size and the growth of the input that a pipeline keeps. It changes nothing. */
record InputReport(PartGraph parts, KeptInput kept, LogClient logClient) {
    private static final long DAY_MS = Duration.ofDays(1).toMillis();

    Storage describe(Recalculation recalculation, long nowMs) {
        Set<String> replayed = recalculation.steps().isEmpty() ? kept.topics() : readBy(recalculation);
        Set<String> all = new TreeSet<>(kept.topics());
        all.addAll(replayed);
        Map<String, Size> sizes = new TopicSizes(logClient).of(all);
        List<Input> inputs = sizes.entrySet().stream()
                .filter(each -> kept.topics().contains(each.getKey()))
                .map(each -> input(each.getKey(), each.getValue(), nowMs))
                .toList();
        sizes.keySet().retainAll(replayed);
        return new Storage(inputs, sizes.values().stream().reduce(Size.ZERO, Size::plus), findings());
    }

    /** Returns the topics that the parts of a recalculation read, without those that its applications write again. */
    private Set<String> readBy(Recalculation recalculation) {
        Set<String> names = recalculation.steps().stream()
                .filter(step -> !step.action().equals("continue"))
                .map(Step::name)
                .collect(Collectors.toSet());
        Set<String> topics = parts.only(part -> names.contains(part.toString())).topicsRead();
        parts.applications().stream()
                .filter(each -> names.contains(each.toString()))
                .forEach(each -> topics.removeAll(each.writtenTopics()));
        return topics;
    }

    private Input input(String topic, Size size, long nowMs) {
        KeptInput.Created created = kept.created(topic);
        long bytesPerDay = -1;
        if (created != null && created.sinceBytes() >= 0 && size.bytes() >= 0 && nowMs - created.sinceMs() >= DAY_MS) {
            double days = (double) (nowMs - created.sinceMs()) / DAY_MS;
            bytesPerDay = Math.max(0, Math.round((size.bytes() - created.sinceBytes()) / days));
        }
        Map<String, String> settings = new HashMap<>(logClient.topicSettings(topic));
        settings.putAll(kept.changes(topic));
        if (BrokerRetention.isLeftToPipeline(settings)) {
            // Another pipeline deletes the records of an input that this one has not created.
            settings.put(
                    RETENTION_MS,
                    String.valueOf(created == null ? kept.brokers().defaultMs() : kept.limitMs(topic)));
        }
        return new Input(topic, size, bytesPerDay, keptMs(settings));
    }

    /** Returns for how long a topic keeps all records, or -1 if that has no limit. */
    private static long keptMs(Map<String, String> settings) {
        String policy = settings.getOrDefault(CLEANUP, "delete");
        long retentionMs = policy.contains("delete") ? Long.parseLong(settings.getOrDefault(RETENTION_MS, "-1")) : -1;
        long lagMs = policy.contains("compact") ? Long.parseLong(settings.getOrDefault(LAG_MS, "0")) : Long.MAX_VALUE;
        long keptMs = retentionMs < 0 ? lagMs : Math.min(retentionMs, lagMs);
        return keptMs == Long.MAX_VALUE ? -1 : keptMs;
    }

    /**
     * Reports when the input has used half of the space that it can get. Only an embedded broker is examined. The console
     * does the same for each node of a cluster.
     */
    List<String> findings() {
        long usableBytes = logClient.host() == null ? -1 : logClient.admin().usableBytes();
        if (usableBytes < 0) {
            return List.of();
        }
        Set<String> growing = kept.topics().stream()
                .filter(topic -> kept.created(topic) != null && logClient.partitionCount(topic) > 0)
                .collect(Collectors.toCollection(TreeSet::new));
        long bytes = logClient.admin().sizesBytes(growing).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        if (bytes <= usableBytes) {
            return List.of();
        }
        return List.of("The input topics " + growing + " keep " + (bytes >> 20) + " MiB, and their disk has only "
                + (usableBytes >> 20) + " MiB left. Add space, or keep less input, for example with "
                + new Remedy(
                        PipelineSettings.KEEP_INPUT + "=90d",
                        "keepInput(Duration.ofDays(90))",
                        "keepInput(Duration.ofDays(90))"));
    }
}
