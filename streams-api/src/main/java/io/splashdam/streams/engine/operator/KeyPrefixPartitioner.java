package io.splashdam.streams.engine.operator;

import io.splashdam.streams.engine.topology.SinkPartitioner;

/**
 * Chooses the partition by the bytes of the key without the last {@code withoutLastBytes} bytes. All windows of a key
 * therefore go to the same partition.
 */
public record KeyPrefixPartitioner(int withoutLastBytes) implements SinkPartitioner {
    @Override
    public boolean getsValues() {
        return false;
    }
}
