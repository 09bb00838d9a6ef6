package io.splashdam.tests.flink;

import io.splashdam.streams.engine.simulation.PatternModel.Timed;
import io.splashdam.streams.engine.simulation.PatternPath;
import io.splashdam.streams.pattern.PatternStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.typeutils.base.IntSerializer;
import org.apache.flink.cep.nfa.NFA;
import org.apache.flink.cep.nfa.NFAState;
import org.apache.flink.cep.nfa.aftermatch.AfterMatchSkipStrategy;
import org.apache.flink.cep.nfa.compiler.NFACompiler;
import org.apache.flink.cep.nfa.sharedbuffer.SharedBuffer;
import org.apache.flink.cep.pattern.Pattern;
import org.apache.flink.cep.pattern.conditions.IterativeCondition;

/** Translates a pattern for Flink, and passes the events of a key to its automaton as Flink's operator does. Flink's events are indexes. */
final class FlinkMatches {
    final List<PatternPath> complete = new ArrayList<>();
    final List<PatternPath> timedOut = new ArrayList<>();

    private final List<PatternStep<String>> steps;
    private final List<Timed> events;

    /** Flink checks that a condition can be serialized, but sends none anywhere here. */
    private static final class Condition extends IterativeCondition<Integer> {
        private static final long serialVersionUID = 1;

        private final transient FlinkMatches run;
        private final transient PatternStep<String> step;

        Condition(FlinkMatches run, PatternStep<String> step) {
            this.run = run;
            this.step = step;
        }

        @Override
        public boolean filter(Integer event, Context<Integer> context) throws Exception {
            return run.fits(step, event, context);
        }
    }

    FlinkMatches(io.splashdam.streams.pattern.Pattern<String> ours, List<Timed> events, AfterMatchSkipStrategy skip)
            throws Exception {
        this.steps = ours.steps();
        this.events = events;
        // Flink's duration excludes its end.
        Pattern<Integer, Integer> pattern =
                translate(skip).within(ours.duration().plusMillis(1));
        NFA<Integer> automaton = NFACompiler.compileFactory(pattern, true).createNFA();
        NFAState state = automaton.createInitialNFAState();
        var buffer = new SharedBuffer<>(HeapState.ofOneKey(), IntSerializer.INSTANCE);
        for (int index = 0; index <= events.size(); index++) {
            long timeMs = index < events.size() ? events.get(index).timeMs() : Integer.MAX_VALUE;
            try (var accessor = buffer.getAccessor()) {
                var expired = automaton.advanceTime(accessor, state, timeMs, skip);
                expired.f0.forEach(match -> complete.add(pathOf(match)));
                expired.f1.forEach(match -> timedOut.add(pathOf(match.f0)));
                if (index < events.size()) {
                    automaton
                            .process(accessor, state, index, timeMs, skip, () -> 0)
                            .forEach(match -> complete.add(pathOf(match)));
                }
            }
        }
    }

    private Pattern<Integer, Integer> translate(AfterMatchSkipStrategy skip) {
        Pattern<Integer, Integer> pattern = Pattern.begin(steps.getFirst().name(), skip);
        for (PatternStep<String> step : steps) {
            if (!step.equals(steps.getFirst())) {
                pattern = switch (step.succession()) {
                    case FOLLOWED_BY -> pattern.followedBy(step.name());
                    case NEXT -> pattern.next(step.name());
                    case NOT_FOLLOWED_BY -> pattern.notFollowedBy(step.name());
                };
            }
            pattern = repeated(pattern.where(new Condition(this, step)), step);
            pattern = step.isConsecutive() ? pattern.consecutive() : pattern;
            pattern = step.isOptional() ? pattern.optional() : pattern;
        }
        return pattern;
    }

    private static Pattern<Integer, Integer> repeated(Pattern<Integer, Integer> pattern, PatternStep<String> step) {
        if (step.max() == PatternStep.UNLIMITED) {
            return pattern.timesOrMore(step.min());
        }
        return step.max() == 1 ? pattern : pattern.times(step.min(), step.max());
    }

    private boolean fits(PatternStep<String> step, int event, IterativeCondition.Context<Integer> context)
            throws Exception {
        PatternPath earlier = new PatternPath(steps, events, List.of());
        for (int index = 0; step.seesMatch() && index < steps.size(); index++) {
            for (int taken : context.getEventsForPattern(steps.get(index).name())) {
                earlier = earlier.with(taken, index);
            }
        }
        return step.condition().test(events.get(event).value(), earlier);
    }

    private PatternPath pathOf(Map<String, List<Integer>> match) {
        PatternPath path = new PatternPath(steps, events, List.of());
        for (int index = 0; index < steps.size(); index++) {
            for (int taken : match.getOrDefault(steps.get(index).name(), List.of())) {
                path = path.with(taken, index);
            }
        }
        return path;
    }
}
