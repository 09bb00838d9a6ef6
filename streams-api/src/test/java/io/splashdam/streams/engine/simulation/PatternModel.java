package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.pattern.Pattern;
import io.splashdam.streams.pattern.PatternStep;
import io.splashdam.streams.pattern.PatternStep.Succession;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the matches among all events of a key. For each first event, it lists all ways through the pattern, and then chooses one. */
public final class PatternModel {
    public static final String INCOMPLETE = "incomplete ";

    private final List<PatternStep<String>> steps;
    private final List<Timed> events;
    private final long deadlineMs;

    /** The index after that of the last event in time. */
    private final int horizon;

    private final List<PatternPath> complete = new ArrayList<>();
    private final List<PatternPath> completeAtDeadline = new ArrayList<>();
    private final List<PatternPath> incomplete = new ArrayList<>();
    private long refutedMs;

    /** Holds an event or a result. */
    public record Timed(long timeMs, String value) {}

    private PatternModel(Pattern<String> pattern, List<Timed> events, int first) {
        this.steps = pattern.steps();
        this.events = events;
        this.deadlineMs = events.get(first).timeMs + pattern.duration().toMillis();
        this.horizon =
                (int) events.stream().filter(each -> each.timeMs <= deadlineMs).count();
        PatternPath empty = new PatternPath(steps, events, List.of());
        awaited(empty).stream()
                .filter(step -> fits(step, first, empty))
                .forEach(step -> follow(empty.with(first, step)));
    }

    /** Returns the texts of the complete and the incomplete matches, with the times at which they are certain. */
    public static List<Timed> results(Pattern<String> pattern, List<Timed> events) {
        List<Timed> results = new ArrayList<>();
        long decidedMs = 0;
        int incompleteUpTo = -1;
        for (int first = 0; first < events.size(); first++) {
            PatternModel attempt = new PatternModel(pattern, events, first);
            PatternPath match = attempt.match();
            decidedMs = Math.max(pattern.isOverlapping() ? 0 : decidedMs, attempt.decidedMs(match));
            if (match != null) {
                results.add(new Timed(decidedMs, match.toString()));
                first = pattern.isOverlapping() ? first : match.lastEvent();
            } else if (!attempt.incomplete.isEmpty() && (pattern.isOverlapping() || first > incompleteUpTo)) {
                PatternPath partial = Collections.min(attempt.incomplete);
                results.add(new Timed(decidedMs, INCOMPLETE + partial));
                incompleteUpTo = partial.lastEvent();
            }
        }
        return results;
    }

    /**
     * Returns the texts of the results that some events do not refute, in whichever order they have arrived. Each event may begin one, because a late
     * event cannot take back the match that has been chosen.
     */
    static List<String> unrefuted(Pattern<String> pattern, List<Timed> arrived) {
        List<Timed> events =
                arrived.stream().sorted(Comparator.comparingLong(Timed::timeMs)).toList();
        return results(pattern.overlapping(), events).stream().map(Timed::value).toList();
    }

    /** Returns true if a result says that some event has not occurred. */
    static boolean claimsAbsence(Pattern<String> pattern, String result) {
        return result.startsWith(INCOMPLETE)
                || pattern.steps().stream()
                        .anyMatch(step -> step.isConsecutive() || step.succession() != Succession.FOLLOWED_BY);
    }

    private PatternPath match() {
        return complete.stream()
                .min(Comparator.comparingInt(PatternPath::lastEvent).thenComparing(Comparator.naturalOrder()))
                .or(() -> completeAtDeadline.stream().min(Comparator.naturalOrder()))
                .orElse(null);
    }

    private long decidedMs(PatternPath match) {
        if (!complete.isEmpty()) {
            return match.end().toEpochMilli();
        }
        return match != null || !incomplete.isEmpty() ? deadlineMs : refutedMs;
    }

    private void follow(PatternPath path) {
        List<Integer> awaited = awaited(path);
        if (awaited.contains(steps.size())
                && forbidden(path.lastStep(), steps.size()).isEmpty()) {
            complete.add(path);
            return;
        }
        for (int step : awaited) {
            int event = decidingEvent(path, step);
            if (awaited.stream().anyMatch(earlier -> earlier < step && takesOver(path, earlier, step, event))) {
                continue;
            }
            if (event == horizon) {
                (step == steps.size() ? completeAtDeadline : incomplete).add(path);
            } else if (fits(step, event, path)) {
                follow(path.with(event, step));
            } else {
                refutedMs = Math.max(refutedMs, events.get(event).timeMs);
            }
        }
    }

    /** Returns true if an earlier step takes an event before a step is decided, and the longer path awaits that step too. */
    private boolean takesOver(PatternPath path, int earlier, int step, int decidingEvent) {
        int event = decidingEvent(path, earlier);
        return event < horizon
                && (event < decidingEvent || (event == decidingEvent && !fits(step, event, path)))
                && fits(earlier, event, path)
                && awaited(path.with(event, earlier)).contains(step);
    }

    /** Returns the steps that may take the next event. The number of steps stands for the end of the pattern. */
    private List<Integer> awaited(PatternPath path) {
        List<Integer> awaited = new ArrayList<>();
        int last = path.lastStep();
        int count = last < 0 ? 0 : path.all(steps.get(last).name()).size();
        if (last >= 0 && count < steps.get(last).max()) {
            awaited.add(last);
        }
        if (last < 0 || count >= steps.get(last).min()) {
            awaited.add(nextStep(last));
            while (awaited.getLast() < steps.size()
                    && steps.get(awaited.getLast()).isOptional()) {
                awaited.add(nextStep(awaited.getLast()));
            }
        }
        return awaited;
    }

    private int nextStep(int after) {
        return IntStream.range(after + 1, steps.size())
                .filter(step -> !steps.get(step).isForbidden())
                .findFirst()
                .orElse(steps.size());
    }

    /** Returns the first event that a step takes or must not skip, or the horizon. */
    private int decidingEvent(PatternPath path, int step) {
        boolean isRepeat = step == path.lastStep();
        boolean isStrict = isRepeat
                ? steps.get(step).isConsecutive()
                : step < steps.size() && steps.get(step).succession() == Succession.NEXT;
        List<Integer> forbidden = forbidden(path.lastStep(), isRepeat ? nextStep(step) : step);
        return IntStream.range(path.lastEvent() + 1, horizon)
                .filter(event -> isStrict
                        || fits(step, event, path)
                        || forbidden.stream().anyMatch(each -> fits(each, event, path)))
                .findFirst()
                .orElse(horizon);
    }

    private List<Integer> forbidden(int from, int to) {
        return IntStream.range(from, to)
                .filter(step -> steps.get(step).isForbidden())
                .boxed()
                .toList();
    }

    private boolean fits(int step, int event, PatternPath path) {
        return step < steps.size() && steps.get(step).condition().test(events.get(event).value, path);
    }
}
