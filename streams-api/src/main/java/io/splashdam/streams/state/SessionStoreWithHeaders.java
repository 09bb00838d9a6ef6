package io.splashdam.streams.state;

import io.splashdam.streams.processor.StateStore;

/** Stores an aggregate and headers for each session (KIP-1271). Owned by the task's thread. */
public interface SessionStoreWithHeaders<K, AGG> extends StateStore, SessionStore<K, AggregationWithHeaders<AGG>> {}
