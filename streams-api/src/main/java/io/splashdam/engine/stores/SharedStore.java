package io.splashdam.engine.stores;

import io.splashdam.state.KeyValueStore;
import java.util.function.Function;

/** A store that every task of the application may ask, while another thread keeps it up to date. Any thread. */
@FunctionalInterface
public interface SharedStore {
    /** Asks the store while nothing changes it; bytes of its arena must be copied before {@code question} returns. */
    <R> R read(Function<KeyValueStore, R> question);
}
