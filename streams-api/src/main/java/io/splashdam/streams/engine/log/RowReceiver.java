package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.operator.Row;

/** Receives the records of a topic that is copied. */
public interface RowReceiver {
    /** @param row has bytes, and is valid during the call only */
    void accept(int partition, long offset, Row row);
}
