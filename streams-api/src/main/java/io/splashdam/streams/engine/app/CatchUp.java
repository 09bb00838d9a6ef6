package io.splashdam.streams.engine.app;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.engine.runtime.EndOffsetCheck;
import io.splashdam.streams.engine.runtime.Exchange;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/** Waits until an instance has processed the records that its source topics contain. Thread-safe. */
public record CatchUp(Lifecycle app) {
    private static final long CHECK_MS = 20;

    /** Implements {@link KafkaStreams#awaitCaughtUp}. */
    public boolean await(Duration timeout) throws InterruptedException {
        long deadlineNs = Lifecycle.deadlineNs(timeout);
        if (!app.awaitPrepared(deadlineNs) || !app.started().isPlanned()) {
            return false;
        }
        ProcessorTopology resolved = app.started().checkTopics();
        boolean isCaughtUp = awaitCommitted(topicsOfTasks(resolved), deadlineNs);
        Set<String> between = topicsBetween(resolved);
        // A record may pass through all of them, in any order.
        for (int i = 0; isCaughtUp && i < between.size(); i++) {
            isCaughtUp = awaitCommitted(between, deadlineNs);
        }
        return isCaughtUp;
    }

    /** Implements {@link KafkaStreams#endInput}. */
    public boolean endInput(Duration timeout) throws InterruptedException {
        return app.started().endInput(this, timeout);
    }

    /** Returns the source topics without those of global stores, whose offsets are never committed. */
    private static Set<String> topicsOfTasks(ProcessorTopology resolved) {
        Set<String> topics = new HashSet<>(resolved.sourceTopics());
        resolved.globals()
                .forEach(global -> topics.removeAll(global.sources().get(0).topics()));
        return topics;
    }

    /** Returns the topics that the tasks read, and that they may also write. */
    private Set<String> topicsBetween(ProcessorTopology resolved) {
        Set<String> read = topicsOfTasks(resolved);
        Set<String> between = new HashSet<>();
        for (SubTopology part : resolved.subTopologies()) {
            for (SinkNode sink : part.sinks()) {
                if (sink.topicExtractor() != null) {
                    between.addAll(read);
                } else if (read.contains(sink.topic())) {
                    between.add(sink.topic());
                } else if (resolved.isRepartition(sink.topic()) && app.context().exchange() == Exchange.TOPIC) {
                    between.add(Exchange.physical(app.context().applicationId(), sink.topic()));
                }
            }
        }
        return between;
    }

    private boolean awaitCommitted(Set<String> topics, long deadlineNs) throws InterruptedException {
        EndOffsetCheck check = new EndOffsetCheck(
                app.context().applicationId(), topics, app.context().logClient());
        // The stores can be queried only when they have been restored.
        while (app.state() != State.RUNNING || !check.isCommitted()) {
            if (app.state().hasCompletedShutdown() || System.nanoTime() - deadlineNs > 0) {
                return false;
            }
            Thread.sleep(CHECK_MS);
        }
        return true;
    }
}
