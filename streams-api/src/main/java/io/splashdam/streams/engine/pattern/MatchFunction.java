package io.splashdam.streams.engine.pattern;

import io.splashdam.state.ByteSink;
import io.splashdam.state.store.RawStore;
import io.splashdam.streams.engine.matcher.Automaton;
import io.splashdam.streams.engine.matcher.Event;
import io.splashdam.streams.engine.matcher.Finding;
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
import java.util.ArrayList;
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
        Automaton automaton = new Automaton(pattern);
        this.forgotten = new ForgottenEvents(
                new ForgottenTime(context.progress(), config),
                blocks,
                reportsIncomplete || automaton.needsAbsence(),
                MissingFollowers.areKeptForever(context));
        RawStore states = context.store(config.stateStore());
        var stores = new EventLog.Stores(states, blocks, forgotten, new ByteSink(256));
        this.values = new EventValues(context.storeValueCodec(config.queueStore()), stores.buffer());
        this.replays = new Replays(automaton, reportsIncomplete, values);
        this.loader = new KeyLoader(context, context.storeKeyCodec(config.stateStore()), stores, replays);
        this.cache = new OpenKeys(states.limitOfDerivedCache());
    }

    public static String blockStore(TimerOperator.Config config) {
        return config.name() + "-earlier";
    }

    @Override
    public void onRecord(Field value, boolean isLate, KeyCall call) {
        OpenKey key = open(call);
        long timeMs = call.timeMs();
        boolean isKept = true;
        if (key.log.size() > 0 && timeMs < key.log.lastMs()) {
            insert(value, key, call);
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

    /** A late record costs as much as its key has events. It therefore takes up to as many further late records of the key along. */
    private void insert(Field value, OpenKey key, KeyCall call) {
        int maxCount = (int) Math.clamp(pattern.limit() - key.log.size() - 1, 0, key.log.size());
        call.takeQueued(maxCount, key.log.lastMs(), queued -> {
            List<KeptEvent> late = new ArrayList<>();
            late.add(toKeep(value, call.timeMs(), key));
            queued.forEach(row -> late.add(toKeep(row.value(), row.timestampMs(), key)));
            return insertFirstOf(late, key, call) - 1;
        });
    }

    private KeptEvent toKeep(Field value, long timeMs, OpenKey key) {
        return values.toKeep(value, timeMs, precedesGap(key, timeMs));
    }

    /** Returns how many events it has inserted. An event that fails or exceeds the limit stays in the queue, and so fails in a call of its own. */
    private int insertFirstOf(List<KeptEvent> late, OpenKey key, KeyCall call) {
        for (int count = late.size(); ; count /= 2) {
            LateEvents merged;
            try {
                merged = LateEvents.insert(late.subList(0, count), key, replays);
                if (merged.heldEvents() > pattern.limit() && !(count == 1 && merged.endsOldest())) {
                    throw limitExceeded();
                }
            } catch (RuntimeException e) {
                if (count == 1) {
                    throw e;
                }
                continue;
            }
            merged.findings().forEach(findingsTo(call));
            merged.applyTo(key);
            return count;
        }
    }

    /**
     * The events of an overlapping or incomplete match may belong to other matches too, so its readers get copies. A late record can complete a
     * match with newer events, which then has the time of the last of them.
     */
    private Consumer<Finding> findingsTo(KeyCall call) {
        return finding -> call.emit(
                pattern.isOverlapping() || !finding.isComplete() ? finding.withValues(values::detach) : finding,
                Math.max(call.timeMs(), finding.match().end().toEpochMilli()));
    }

    private IllegalStateException limitExceeded() {
        return new IllegalStateException("The partial matches of one key would hold more than " + pattern.limit()
                + " events; shorten the time of within, or raise the limit with Pattern.withLimit");
    }

    @Override
    public void onTimer(Timer timer, KeyCall call) {
        OpenKey key = open(call);
        key.hasCleanup = false;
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
        boolean needsCleanup = key.log.size() > 0 && !key.matcher.hasTimedResults();
        if (!needsCleanup || !key.hasCleanup) {
            setTimer(key, call);
        }
        key.hasCleanup = needsCleanup;
    }

    private static void setTimer(OpenKey key, KeyCall call) {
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
    public boolean readsStoresForEachRecord() {
        return false;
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
