package io.splashdam.streams.engine.pattern;

import io.splashdam.streams.engine.matcher.Finding;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the events of a key with late ones at their places, and a matcher that has got all of them again. No reported match is repeated. The key
 * is unchanged until {@link #applyTo}.
 *
 * @param unchanged how many events at the beginning are the stored ones
 * @param endsOldest true if the late events have decided the attempt that was the oldest
 */
record LateEvents(
        List<KeptEvent> events, int unchanged, KeyMatcher matcher, List<Finding> findings, boolean endsOldest) {
    /**
     * Merges the events, or throws the exception of a condition.
     *
     * @param late sorted by time, and older than the last kept event. They follow the kept events of their times
     */
    static LateEvents insert(List<KeptEvent> late, OpenKey key, Replays replays) {
        long first = key.log.first();
        List<KeptEvent> kept = key.log.read();
        int unchanged = kept.size();
        for (long number : key.matcher.reportedBeginnings()) {
            int at = (int) (number - first);
            KeptEvent reported = kept.get(at);
            kept.set(at, new KeptEvent(false, reported.precedesGap(), reported.timestampMs(), reported.value()));
            unchanged = Math.min(unchanged, at);
        }
        List<KeptEvent> events = new ArrayList<>(kept.size() + late.size());
        long incompleteUpTo = key.matcher.incompleteUpTo();
        long oldest = first;
        int inserted = 0;
        for (int at = 0; at < kept.size(); at++) {
            while (inserted < late.size()
                    && late.get(inserted).timestampMs() < kept.get(at).timestampMs()) {
                unchanged = Math.min(unchanged, at);
                incompleteUpTo += key.matcher.incompleteUpTo() >= first + at ? 1 : 0;
                oldest += at == 0 ? 1 : 0;
                events.add(late.get(inserted++));
            }
            events.add(kept.get(at));
        }
        List<Finding> findings = new ArrayList<>();
        KeyMatcher matcher = replays.of(events, first, incompleteUpTo, findings::add);
        matcher.report(late.getFirst().timestampMs() - 1, findings::add);
        boolean endsOldest = matcher.firstNeeded() == KeyMatcher.NONE || matcher.firstNeeded() > oldest;
        return new LateEvents(events, unchanged, matcher, findings, endsOldest);
    }

    long heldEvents() {
        return Math.max(events.size(), matcher.heldEvents());
    }

    void applyTo(OpenKey key) {
        key.matcher = matcher;
        key.log.replace(events, unchanged);
    }
}
