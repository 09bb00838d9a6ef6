package io.splashdam.worker;

import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.TargetState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Detects that a source has copied its data: its tasks have run for its quiet time, and its topics have not grown. Owned by one thread. */
final class SourceEnd {
    private static final Logger log = LoggerFactory.getLogger(SourceEnd.class);
    private static final long WARNING_INTERVAL_MS = 60_000;

    /** A start waits at most for so many quiet times, because a live source may never be quiet. */
    private static final int MAX_QUIET_TIMES = 10;

    private final PluginDefinition source;
    private final Herder herder;
    private final SinkLags topics;
    private final DeclaredConnectors declared;
    private final long startMs;
    private Map<TopicPartition, Long> ends = Map.of();
    private boolean wasRunning;
    private long unchangedSinceMs;
    private long warnedMs;

    SourceEnd(PluginDefinition source, Herder herder, SinkLags topics, DeclaredConnectors declared, long nowMs) {
        this.source = source;
        this.herder = herder;
        this.topics = topics;
        this.declared = declared;
        this.warnedMs = nowMs;
        this.startMs = nowMs;
    }

    /** Returns true if the start of the pipeline need not wait for this source any longer. */
    boolean hasFinishedSnapshot(PluginWorker.Snapshot snapshot, long nowMs)
            throws ExecutionException, InterruptedException {
        List<String> awaited =
                source.topics().stream().filter(snapshot.marks()::containsKey).toList();
        TargetState state = herder.configs().targetState(source.connector());
        if (awaited.isEmpty() || state == TargetState.PAUSED || state == TargetState.STOPPED) {
            return true;
        }
        boolean isFirst = snapshot.first().containsAll(awaited);
        if (!isFirst && !snapshot.isEnding()) {
            // A service that restarts has only some changes to copy.
            return quietMs(awaited, nowMs) >= source.quietMs() / MAX_QUIET_TIMES || nowMs - startMs >= source.quietMs();
        }
        if (quietMs(source.topics(), nowMs) >= source.quietMs()) {
            return true;
        }
        if (isFirst
                && wasRunning
                && source.config().getOrDefault(PluginDefinition.CLASS, "").startsWith("io.debezium.")) {
            var offsets = herder.offsetsOf(source.connector()).values().stream()
                    .filter(Objects::nonNull)
                    .toList();
            if (!offsets.isEmpty()) {
                return offsets.stream().noneMatch(SourceEnd::isInSnapshot);
            }
        }
        if (nowMs - startMs < MAX_QUIET_TIMES * source.quietMs() || snapshot.isEnding()) {
            warn("start", nowMs);
            return false;
        }
        log.warn(
                "{} has not become quiet, so joins may miss the rows that it has not copied yet. A higher {}.end.quiet.ms extends the wait",
                source,
                source);
        return true;
    }

    /** Reads an offset of Debezium, whose connector for MongoDB has a key of its own. */
    private static boolean isInSnapshot(Map<String, Object> offset) {
        return String.valueOf(offset.getOrDefault("snapshot", offset.get("initsync")))
                        .matches("true|INITIAL")
                && !Boolean.TRUE.equals(offset.get("snapshot_completed"));
    }

    /** Returns true if this call has stopped the source. */
    boolean stopIfQuiet(long nowMs) throws ExecutionException, InterruptedException {
        TargetState state = herder.configs().targetState(source.connector());
        if (state == TargetState.PAUSED || state == TargetState.STOPPED) {
            throw new ConnectException(source + " is " + state
                    + " and may have records left; " + PipelineRemedies.SERVE
                    + ", and continue it with `splashdam connectors --resume "
                    + source.connector() + "`");
        }
        if (quietMs(source.topics(), nowMs) < source.quietMs()) {
            warn("end", nowMs);
            return false;
        }
        herder.end(source.connector());
        // A task that retries without its database is quiet too, but most plugins connect when they validate.
        String problem = declared.problemOf(source);
        if (!problem.isEmpty()) {
            throw new ConnectException(source + " is quiet, but may have records left: " + problem);
        }
        log.info("Stopped {}, which has written nothing for {} ms", source, source.quietMs());
        return true;
    }

    private long quietMs(List<String> watched, long nowMs) throws ExecutionException, InterruptedException {
        boolean isRunning = herder.isRunning(source.connector());
        Map<TopicPartition, Long> present = topics.ends(watched);
        if (!isRunning || !wasRunning || !present.equals(ends)) {
            unchangedSinceMs = nowMs;
        }
        wasRunning = isRunning;
        ends = present;
        return nowMs - unchangedSinceMs;
    }

    private void warn(String step, long nowMs) {
        if (nowMs - warnedMs >= WARNING_INTERVAL_MS) {
            warnedMs = nowMs;
            log.warn(
                    "The {} waits for {} to {}",
                    step,
                    source,
                    wasRunning ? "write nothing for " + source.quietMs() + " ms" : "start its tasks");
        }
    }
}
