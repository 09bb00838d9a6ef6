package io.splashdam.streams.engine.operator.table;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.OperatorContext;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Passes the keys of a table's new rows to the joins that look it up. Owned by the task's thread. */
public final class NewKeys {
    private final List<Consumer<Field>> listeners = new ArrayList<>();

    private NewKeys() {}

    /** Returns the instance that the table of a store shares with its joins. */
    public static NewKeys of(OperatorContext context, String store) {
        return context.shared("new keys of " + context.store(store).name(), NewKeys::new);
    }

    /** @param listener gets each key with its bytes, before the row is stored */
    public void addListener(Consumer<Field> listener) {
        listeners.add(listener);
    }

    boolean hasListeners() {
        return !listeners.isEmpty();
    }

    void onKey(Field key) {
        listeners.forEach(listener -> listener.accept(key));
    }
}
