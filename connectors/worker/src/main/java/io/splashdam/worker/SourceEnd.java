package io.splashdam.worker;

import io.splashdam.connect.plugin.PluginDefinition;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.runtime.TargetState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stops a source when its tasks have run for its quiet time, and its topics have not grown. Owned by one thread. */
final class SourceEnd {
    private static final Logger log = LoggerFactory.getLogger(SourceEnd.class);
    private static final long WARNING_INTERVAL_MS = 60_000;

    private final PluginDefinition source;
    private final Herder herder;
    private final SinkLags topics;
    private final DeclaredConnectors declared;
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
    }

    /** Returns true if this call has stopped the source. */
    boolean stopIfQuiet(long nowMs) throws ExecutionException, InterruptedException {
        TargetState state = herder.configs().targetState(source.connector());
        if (state == TargetState.PAUSED || state == TargetState.STOPPED) {
            throw new ConnectException(source + " is " + state
                    + " and may have records left; run without --exit-at-end, and continue it with `splashdam connectors --resume "
                    + source.connector() + "`");
        }
        if (!isQuiet(nowMs)) {
            warn(nowMs);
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

    private boolean isQuiet(long nowMs) throws ExecutionException, InterruptedException {
        boolean isRunning = herder.isRunning(source.connector());
        Map<TopicPartition, Long> present = topics.ends(source.topics());
        if (!isRunning || !wasRunning || !present.equals(ends)) {
            unchangedSinceMs = nowMs;
        }
        wasRunning = isRunning;
        ends = present;
        return nowMs - unchangedSinceMs >= source.quietMs();
    }

    private void warn(long nowMs) {
        if (nowMs - warnedMs >= WARNING_INTERVAL_MS) {
            warnedMs = nowMs;
            log.warn(
                    "The end waits for {} to {}",
                    source,
                    wasRunning ? "write nothing for " + source.quietMs() + " ms" : "start its tasks");
        }
    }
}
