package io.splashdam.streams.processor;

import java.io.IOException;

/** Is called after each {@link StateStore#commit} of the store with which it was registered. */
@FunctionalInterface
public interface CommitCallback {
    /** Called by the thread that has committed the store. An exception stops that thread. */
    void onCommit() throws IOException;
}
