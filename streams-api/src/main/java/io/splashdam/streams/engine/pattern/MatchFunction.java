package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.matcher.Automaton;
import io.splashdam.streams.engine.matcher.Event;
import io.splashdam.streams.engine.matcher.Finding;
import io.splashdam.streams.engine.matcher.KeyMatcher;
import io.splashdam.streams.engine.matcher.Move;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.timer.ForgottenTime;
import io.splashdam.streams.engine.timer.KeyCall;
import io.splashdam.streams.engine.timer.KeyFunction;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
import io.splashdam.streams.engine.timer.MissingFollowers;
import io.splashdam.streams.engine.timer.TimerOperator;
import io.splashdam.streams.engine.topology.KeyLayout;
import io.splashdam.streams.pattern.Pattern;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Implements {@code match}, and emits {@link Finding}s. A key has one timer. It is at the deadline of the oldest attempt if a result may depend on
 * that. Otherwise it only removes the events of a key that has gone quiet, and is not moved.
 *
 * <p>Conditions and serdes are called before anything changes, so an exception handler can skip a record. Owned by the task's thread.
 */
public final class MatchFunction implements KeyFunction {
    public static final KeyLayout BLOCK_KEYS = KeyLayout.between(Long.BYTES, 0);

    private static final String DEADLINE = "deadline";
    private static final String CLEANUP = "cleanup";

    private final Pattern<Object> pattern;
    private final ForgottenEvents forgotten;
    private final EventValues values;
    private final Replays replays;
    private final KeyLoader loader;
    private final OpenKeys cache;

    public MatchFunction(
            Pattern<Object> pattern, boolean reportsIncomplete, OperatorContext context, TimerOperator.Config config) {
        this.pattern = pattern;
        RawStore blocks = context.store(blockStore(config));
        this.forgotten = new ForgottenEvents(
                new ForgottenTime(context.progress(), config), blocks, MissingFollowers.areKeptForever(context));
        RawStore states = context.store(config.stateStore());
        var stores = new EventLog.Stores(states, blocks, forgotten, new ByteSink(256));
        this.values = new EventValues(context.storeValueCodec(config.queueStore()), stores.buffer());
        this.replays = new Replays(new Automaton(pattern), reportsIncomplete, values);
        this.loader = new KeyLoader(context, context.storeKeyCodec(config.stateStore()), stores, replays);
        this.cache = new OpenKeys(states.limitOfDerivedCache());
    }

    public static String blockStore(TimerOperator.Config config) {
        return config.name() + "-earlier";
    }

    @Override
    public void onRecord(Field value, boolean isLate, KeyCall call) {
        OpenKey key = open(call);
        long timeMs = call.eventTime().toEpochMilli();
        boolean isKept = true;
        if (key.log.size() > 0 && timeMs < key.log.lastMs()) {
            insert(values.toKeep(value, timeMs, precedesGap(key, timeMs)), key, call);
        } else {
            isKept = append(value, timeMs, key, call);
        }
        key.matcher.report(timeMs - 1, findingsTo(call));
        if (isKept || (key.log.size() > 0 && key.log.first() != key.matcher.firstNeeded())) {
            save(key, call);
        }
    }

    /** A record follows the forgotten ones of its own time, because it has been read after them. */
    private boolean precedesGap(OpenKey key, long timeMs) {
        return timeMs < forgotten.timeMs(key.id.bytes());
    }

    /** Returns false if the record is irrelevant. */
    private boolean append(Field value, long timeMs, OpenKey key, KeyCall call) {
        Object object = Objects.requireNonNull(value.get());
        boolean precedesGap = precedesGap(key, timeMs);
        Event event = new Event(key.log.next(), timeMs, precedesGap, object);
        Move move = key.matcher.plan(event, true);
        if (move == null) {
            forgotten.add(key.id.bytes(), timeMs);
            return false;
        }
        if (move.exceeds(pattern.limit())) {
            throw limitExceeded();
        }
        KeptEvent kept = values.toKeep(value, timeMs, precedesGap);
        if (!values.canShare(object)) {
            event.replaceValue(values.valueOf(kept));
        }
        key.matcher.apply(move, findingsTo(call));
        key.log.append(kept);
        return true;
    }

    /** Puts a late event at its place among the kept ones, and matches all of them again. No reported match is repeated. */
    private void insert(KeptEvent late, OpenKey key, KeyCall call) {
        long first = key.log.first();
        List<KeptEvent> events = key.log.read();
        int index = (int) events.stream()
                .filter(each -> each.timestampMs() <= late.timestampMs())
                .count();
        int unchanged = index;
        for (long number : key.matcher.reportedBeginnings()) {
            int at = (int) (number - first);
            KeptEvent reported = events.get(at);
            events.set(at, new KeptEvent(false, reported.precedesGap(), reported.timestampMs(), reported.value()));
            unchanged = Math.min(unchanged, at);
        }
        events.add(index, late);
        long incompleteUpTo = key.matcher.incompleteUpTo();
        KeyMatcher matcher =
                replays.of(events, first, incompleteUpTo + (incompleteUpTo >= first + index ? 1 : 0), findingsTo(call));
        matcher.report(late.timestampMs() - 1, findingsTo(call));
        boolean endsOldest =
                matcher.firstNeeded() == KeyMatcher.NONE || matcher.firstNeeded() > first + (index == 0 ? 1 : 0);
        if (!endsOldest && Math.max(events.size(), matcher.heldEvents()) > pattern.limit()) {
            throw limitExceeded();
        }
        key.matcher = matcher;
        key.log.replace(events, unchanged);
    }

    /** The events of an overlapping or incomplete match may belong to other matches too, so its readers get copies. */
    private Consumer<Finding> findingsTo(KeyCall call) {
        return finding -> call.emit(
                pattern.isOverlapping() || !finding.isComplete() ? finding.withValues(values::detach) : finding);
    }

    private IllegalStateException limitExceeded() {
        return new IllegalStateException("The partial matches of one key would hold more than " + pattern.limit()
                + " events; shorten the time of within, or raise the limit with Pattern.withLimit");
    }

    @Override
    public void onTimer(Timer timer, KeyCall call) {
        OpenKey key = open(call);
        key.matcher.report(timer.time().toEpochMilli(), findingsTo(call));
        save(key, call);
    }

    private OpenKey open(KeyCall call) {
        OpenKey.Id id = new OpenKey.Id(call.keyBytes());
        if (cache.get(id) instanceof OpenKey cached) {
            return cached;
        }
        OpenKey key = loader.load(id);
        if (key.log.size() > 0) {
            cache.addLoaded(key);
        }
        return key;
    }

    private void save(OpenKey key, KeyCall call) {
        key.log.save(key.matcher);
        cache.update(key);
        if (key.log.size() == 0) {
            call.cancelTimer(DEADLINE);
            call.cancelTimer(CLEANUP);
        } else if (key.matcher.hasTimedResults()) {
            call.cancelTimer(CLEANUP);
            call.setTimer(DEADLINE, Instant.ofEpochMilli(key.matcher.firstDeadlineMs()));
        } else if (call.timer(CLEANUP) == null) {
            call.cancelTimer(DEADLINE);
            call.setTimer(CLEANUP, Instant.ofEpochMilli(key.matcher.lastDeadlineMs()));
        }
    }

    @Override
    public boolean hasResult(Timer timer) {
        return timer.name().equals(DEADLINE);
    }

    @Override
    public boolean mayRepeatTimers() {
        return false;
    }
}
