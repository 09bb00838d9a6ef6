package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector;

/** Takes the place of a sink. Its records are read and decoded as for that sink, which is never opened. */
record DiscardingSink(Decoding decoding) implements SinkConnector {
    @Override
    public String system() {
        return "nothing";
    }

    @Override
    public Sink open(Context context) {
        return (records, nextOffsets) -> {};
    }
}
