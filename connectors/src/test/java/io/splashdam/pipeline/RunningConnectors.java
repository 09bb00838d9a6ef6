package io.splashdam.pipeline;

import io.splashdam.pipeline.internal.task.ConnectRunner;

/** Lets tests pause and hold the connectors of a pipeline, which its public API does not offer. */
public final class RunningConnectors {
    private RunningConnectors() {}

    public static ConnectRunner of(Pipeline pipeline) {
        return pipeline.connectors();
    }
}
