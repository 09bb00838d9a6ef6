package io.splashdam.streams.embedded;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.streams.engine.runtime.HostBroker;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Adapts an embedded broker to the engine, which must not depend on its classes. */
record EmbeddedHost(Splashdam splashdam) implements HostBroker {
    @Override
    public int nodeId() {
        return splashdam.client().cluster().nodeId();
    }

    @Override
    public @Nullable Path stateDirectory() {
        return splashdam.directory().map(data -> data.resolve("streams")).orElse(null);
    }

    @Override
    public HttpUsers readersOf(String group) {
        return splashdam.client().readersOf(group);
    }

    @Override
    public Runnable beforeClose(Runnable action) {
        return splashdam.beforeClose(action);
    }
}
