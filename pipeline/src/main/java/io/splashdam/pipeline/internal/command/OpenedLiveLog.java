package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.preview.LiveLog;
import io.splashdam.streams.engine.log.LogClient;
import org.jspecify.annotations.Nullable;

/** Opens the log of a pipeline for reading whenever a preview needs it. Owned by the main thread. */
final class OpenedLiveLog implements LiveLog, AutoCloseable {
    private final PipelineDefinition definition;
    private @Nullable Opened opened;

    private record Opened(OpenedLog log, LogClient client) {}

    OpenedLiveLog(PipelineDefinition definition) {
        this.definition = definition;
    }

    private Opened opened() {
        if (opened == null) {
            OpenedLog log = OpenedLog.forPreview(definition.settings());
            opened = new Opened(log, LiveLog.connect(log.connection().unwrap(LogClient.class), definition));
        }
        return opened;
    }

    @Override
    public LogClient client() {
        return opened().client();
    }

    @Override
    public boolean isSnapshot() {
        return opened().log().isSnapshot();
    }

    /** The connections to a cluster stay open, because they always show the present. */
    @Override
    public void release() {
        if (definition.settings().embedded() != null) {
            close();
        }
    }

    @Override
    public void close() {
        Opened ended = opened;
        opened = null;
        if (ended != null) {
            try (OpenedLog log = ended.log()) {
                ended.client().close();
            }
        }
    }
}
