package io.splashdam.broker.local;

import java.nio.ByteBuffer;

/**
 * Holds record batches of message format v2 for one partition.
 *
 * @param batches complete batches from position to limit. The buffer must not be changed until the append completes.
 *     The broker writes the assigned offsets into it.
 */
public record TopicBatches(String topic, int partition, ByteBuffer batches) {}
