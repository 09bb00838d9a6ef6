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
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.timer.KeyCall;
import io.splashdam.streams.engine.timer.KeyFunction;
import io.splashdam.streams.engine.timer.KeyTimers.Timer;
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
    private final Automaton automaton;
    private final boolean reportsIncomplete;
    private final Codec<?> values;
    private final boolean keepsObjects;
    private final EventLog.Stores stores;
    private final OpenKeys cache;

    public MatchFunction(
            Pattern<Object> pattern, boolean reportsIncomplete, OperatorContext context, TimerOperator.Config config) {
        this.pattern = pattern;
        this.automaton = new Automaton(pattern);
        this.reportsIncomplete = reportsIncomplete;
        this.values = context.storeValueCodec(config.queueStore());
        this.keepsObjects = values.whyConverted() == null;
        RawStore states = context.store(config.stateStore());
        this.stores = new EventLog.Stores(states, context.store(blockStore(config)), new ByteSink(256));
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
            insert(new KeptEvent(true, timeMs, value.toArray(values, stores.buffer())), key, call);
        } else {
            isKept = append(value, timeMs, key, call);
        }
        key.matcher.report(timeMs - 1, call::emit);
        if (isKept || (key.log.size() > 0 && key.log.first() != key.matcher.firstNeeded())) {
            save(key, call);
        }
    }

    /** Returns false if the record is irrelevant. */
    private boolean append(Field value, long timeMs, OpenKey key, KeyCall call) {
        Object object = Objects.requireNonNull(value.get());
        Event event = new Event(key.log.next(), timeMs, object);
        Move move = key.matcher.plan(event, true);
        if (move == null) {
            return false;
        }
        if (move.exceeds(pattern.limit())) {
            throw limitExceeded();
        }
        KeptEvent kept = new KeptEvent(true, timeMs, value.toArray(values, stores.buffer()));
        if (!keepsObjects || !values.canKeep(object)) {
            event.replaceValue(valueOf(kept));
        }
        key.matcher.apply(move, call::emit);
        key.log.append(kept);
        return true;
    }

    /** Puts a late event at its place among the kept ones, and matches all of them again. No reported match is repeated. */
    private void insert(KeptEvent late, OpenKey key, KeyCall call) {
        if (key.log.size() >= pattern.limit()) {
            throw limitExceeded();
        }
        long first = key.log.first();
        List<KeptEvent> events = key.log.read();
        for (long number : key.matcher.reportedBeginnings()) {
            KeptEvent reported = events.get((int) (number - first));
            events.set((int) (number - first), new KeptEvent(false, reported.timestampMs(), reported.value()));
        }
        int index = (int) events.stream()
                .filter(each -> each.timestampMs() <= late.timestampMs())
                .count();
        events.add(index, late);
        long incompleteUpTo = key.matcher.incompleteUpTo();
        key.matcher = replay(events, first, incompleteUpTo + (incompleteUpTo >= first + index ? 1 : 0), call::emit);
        key.log.replace(events);
    }

    private IllegalStateException limitExceeded() {
        return new IllegalStateException("The partial matches of one key would hold more than " + pattern.limit()
                + " events; shorten the time of within, or raise the limit with Pattern.withLimit");
    }

    @Override
    public void onTimer(Timer timer, KeyCall call) {
        OpenKey key = open(call);
        key.matcher.report(timer.time().toEpochMilli(), call::emit);
        save(key, call);
    }

    private OpenKey open(KeyCall call) {
        byte[] bytes = call.keyBytes();
        OpenKey.Id id = new OpenKey.Id(bytes);
        if (cache.get(id) instanceof OpenKey cached) {
            return cached;
        }
        EventLog log = new EventLog(stores, bytes);
        int slot = stores.states().slot(bytes, 0, bytes.length);
        stores.states().load();
        if (!(stores.states().copyOfValue(slot) instanceof byte[] stored)) {
            return new OpenKey(id, log, new KeyMatcher(automaton, reportsIncomplete, KeyMatcher.NONE));
        }
        MatchState state = MatchState.read(stored);
        OpenKey key =
                new OpenKey(id, log, replay(log.open(state), state.first(), state.incompleteUpTo(), reported -> {}));
        cache.addLoaded(key);
        return key;
    }

    private KeyMatcher replay(List<KeptEvent> events, long first, long incompleteUpTo, Consumer<Finding> findings) {
        KeyMatcher matcher = new KeyMatcher(automaton, reportsIncomplete, incompleteUpTo);
        long number = first;
        for (KeptEvent kept : events) {
            Event event = new Event(number++, kept.timestampMs(), valueOf(kept));
            if (matcher.plan(event, kept.mayBegin()) instanceof Move move) {
                matcher.apply(move, findings);
            }
        }
        return matcher;
    }

    private Object valueOf(KeptEvent event) {
        return Objects.requireNonNull(Field.of(event.value(), values).get());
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
