package io.splashdam.streams.engine.pattern;

import io.splashdam.streams.engine.matcher.KeyMatcher;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.OperatorFailureHandler;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import java.util.ArrayList;
import java.util.List;

/** Reads a key that is not in the cache from the stores. Owned by the task's thread. */
record KeyLoader(OperatorContext context, Codec<?> keys, EventLog.Stores stores, Replays replays) {
    OpenKey load(OpenKey.Id id) {
        byte[] key = id.bytes();
        EventLog log = new EventLog(stores, key);
        int slot = stores.states().slot(key, 0, key.length);
        stores.states().load();
        return stores.states().copyOfValue(slot) instanceof byte[] stored
                ? new OpenKey(id, log, restore(MatchState.read(stored), log, key))
                : new OpenKey(id, log, replays.empty());
    }

    /** An edited condition may fail on a kept event. A handler then skips that event, and not each later record of its key. */
    private KeyMatcher restore(MatchState state, EventLog log, byte[] key) {
        List<KeptEvent> events = log.open(state);
        List<Integer> skipped = new ArrayList<>(0);
        KeyMatcher matcher = replays.of(events, state.first(), state.incompleteUpTo(), _ -> {}, (index, cause) -> {
            KeptEvent event = events.get(index);
            Row row =
                    new Row(Field.of(key, keys), replays.values().fieldOf(event), event.timestampMs(), List.of(), null);
            OperatorFailureHandler.handle(context.failureHandler(), context.name(), row, cause);
            skipped.add(index);
        });
        if (skipped.isEmpty()) {
            return matcher;
        }
        long incompleteUpTo = state.incompleteUpTo();
        for (int index : skipped.reversed()) {
            events.remove(index);
            incompleteUpTo -= state.first() + index <= incompleteUpTo ? 1 : 0;
        }
        matcher = replays.of(events, state.first(), incompleteUpTo, _ -> {});
        log.replace(events, skipped.getFirst());
        log.save(matcher);
        return matcher;
    }
}
