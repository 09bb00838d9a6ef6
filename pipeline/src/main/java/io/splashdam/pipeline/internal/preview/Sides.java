package io.splashdam.pipeline.internal.preview;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.internal.preview.Cut.ResultEnds;
import io.splashdam.pipeline.internal.preview.Results.Result;
import io.splashdam.pipeline.internal.recalculate.Chain;
import io.splashdam.pipeline.internal.recalculate.History;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds the results of both versions in one topic.
 *
 * @param settled the live results that come from input before the cut
 * @param unsettled the later live results that may do so
 * @param later the live results after these, if the topic is compacted. They may have removed the values of the cut
 * @param expiredUpToMs see {@link History#expiredUpToMs}
 */
record Sides(Results candidate, Results settled, Results unsettled, Results later, List<Long> expiredUpToMs) {
    /** @param ends null if the live log has no such topic */
    static Sides of(ResultTopic topic, @Nullable ResultEnds ends, InputTopic live, LogClient local, RecordTexts texts) {
        String name = topic.name();
        LogClient log = live.cluster().logClient();
        var candidate = new Results(local, name, List.of(), Chain.ends(local, name), Map.of(), texts);
        if (ends == null) {
            var none = new Results(log, name, List.of(), List.of(), Map.of(), texts);
            return new Sides(candidate, none, none, none, List.of());
        }
        if (!log.topicId(name).equals(ends.topicId())) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "the live topic " + name + " has been emptied meanwhile; repeat the preview");
        }
        var withdrawn = new Withdrawal(live.records())
                .skipped(Chain.partitions(log, name).toList(), Map.of(name, ends.topicId()), topic.isTable());
        List<Long> laterEnds = live.cluster().isCompacted(name) ? Chain.ends(log, name) : ends.complete();
        return new Sides(
                candidate,
                new Results(log, name, List.of(), ends.settled(), withdrawn, texts),
                new Results(log, name, ends.settled(), ends.complete(), withdrawn, texts),
                new Results(log, name, ends.complete(), laterEnds, Map.of(), texts),
                new History(live).expiredUpToMs());
    }

    long maxCount() {
        return candidate.maxCount() + settled.maxCount() + unsettled.maxCount();
    }

    boolean hasExpiredResults() {
        return expiredUpToMs.stream().anyMatch(timeMs -> timeMs > Long.MIN_VALUE);
    }

    /** Returns true if the live topic may no longer have a result of the candidate. */
    boolean mayHaveExpired(Result result) {
        return result.partition() < expiredUpToMs.size()
                && result.timestampMs() <= expiredUpToMs.get(result.partition());
    }
}
