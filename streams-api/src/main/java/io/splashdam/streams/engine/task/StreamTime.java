package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Punctuations;
import io.splashdam.streams.engine.operator.TaskProgress;
import io.splashdam.streams.engine.order.Sequencer;
import io.splashdam.streams.engine.time.EventClock;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Applies the timestamps of one {@link TaskInput} to the stream time of its task. This includes the actions that become due.
 *
 * <p>Owned by the thread that runs the task.
 */
final class StreamTime {
    private final TaskProgress progress;
    private final Punctuations punctuations;
    private final EventClock clock;

    /** Empty if all processors have the stream time of the task. */
    private final List<Processor> processors;

    /** Returns the barrier between this source and a node, or null if no asynchronous call lies between them. */
    private final Function<String, Sequencer.@Nullable Barrier> barrierTo;

    /** A processor whose stream time waits for asynchronous calls or held records. */
    record Processor(String node, EventClock clock, Sequencer.Barrier barrier) {}

    StreamTime(
            OperatorContext source,
            List<Processor> processors,
            Function<String, Sequencer.@Nullable Barrier> barrierTo) {
        this.progress = source.progress();
        this.punctuations = source.punctuations();
        this.clock = source.clock();
        this.processors = processors;
        this.barrierTo = barrierTo;
    }

    /** Advances the time to that of a record. Called before the record is forwarded. */
    void advance(long timestampMs) {
        if (!processors.isEmpty()) {
            advanceProcessors(timestampMs);
        }
        progress.advanceStreamTime(clock.timeOf(timestampMs));
    }

    private void advanceProcessors(long timestampMs) {
        for (Processor each : processors) {
            progress.setStreamTime(each.node, progress.streamTimeMs(each.node));
            each.barrier.run(() ->
                    progress.setStreamTime(each.node, each.clock.after(progress.streamTimeMs(each.node), timestampMs)));
        }
    }

    /** Runs the punctuations and expirations that are due, unless watermarks trigger them. Called after a record has been forwarded. */
    void runDueActions() {
        if ((punctuations.hasStreamTimeActions() || !processors.isEmpty()) && !progress.usesWatermarks()) {
            punctuate();
            expireRows();
        }
    }

    private void punctuate() {
        if (processors.isEmpty()) {
            punctuations.runByStreamTime(progress.streamTimeMs());
        } else {
            processors.forEach(each ->
                    each.barrier.run(() -> punctuations.runByStreamTime(each.node, progress.streamTimeMs(each.node))));
        }
    }

    /** The deletions of one table can advance the time of a table that it is joined with, so there are several passes. */
    private void expireRows() {
        List<Punctuations.Expiration> all = punctuations.expirations();
        for (int i = 0; i < all.size() * all.size(); i++) {
            Punctuations.Expiration next = all.get(i % all.size());
            Sequencer.Barrier barrier = barrierTo.apply(next.operator());
            if (barrier == null) {
                next.action().run();
            } else {
                barrier.run(next.action());
            }
        }
    }
}
