package io.splashdam.streams.engine.exchange;

import io.splashdam.broker.record.RowBlock;
import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.SnapshotHeader;
import io.splashdam.streams.engine.task.Outputs;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Packs rows for a repartition topic into one block for each partition. Rows with positions are those of one task, and others those of a thread. */
final class PackedTopic implements Outputs.TopicOutput {
    private static final int MAX_BLOCK_BYTES = 15 << 10;

    private final Outputs.TopicOutput topic;
    private final Supplier<BlockBuilder> factory;
    private final BlockBuilder empty;
    private final @Nullable BlockBuilder[] blocks;
    private final Row record = Row.reusable();

    /** A larger row gets a block of its own, which the topic may refuse. */
    private final int maxRowBytes;

    private final int maxBlockBytes;
    private final boolean compresses;

    PackedTopic(Outputs.TopicOutput topic, Supplier<BlockBuilder> factory) {
        this.topic = topic;
        this.factory = factory;
        this.compresses = topic.wantsCompressedBlocks();
        this.empty = factory.get();
        this.blocks = new BlockBuilder[topic.partitionCount()];

        int accepted = MAX_BLOCK_BYTES;
        while (accepted > 0 && topic.refusal(record(new byte[accepted], accepted)) != null) {
            accepted /= 2;
        }
        this.maxBlockBytes = accepted;
        this.maxRowBytes = accepted - empty.bytes().size();
    }

    @Override
    public int partitionCount() {
        return blocks.length;
    }

    @Override
    public @Nullable RuntimeException refusal(Row serialized) {
        return empty.maxBytesOf(serialized) > maxRowBytes ? topic.refusal(alone(serialized)) : null;
    }

    @Override
    public void append(int partition, Row serialized) {
        List<Header> headers = serialized.headers();
        if (SnapshotHeader.snapshot(headers) != null) {
            // Readers look for snapshots before they unpack a block.
            send(partition);
            Row block = alone(serialized.withHeaders(headers.subList(1, headers.size())));
            topic.append(partition, block.withHeaders(headers.subList(0, 1)));
            return;
        }
        BlockBuilder block = blocks[partition];
        if (block == null) {
            block = factory.get();
            blocks[partition] = block;
        }
        long rowBytes = empty.maxBytesOf(serialized);
        if (block.rows() == RowBlock.MAX_ROWS || block.bytes().size() + rowBytes > maxBlockBytes) {
            send(partition);
        }
        if (rowBytes > maxRowBytes) {
            topic.append(partition, alone(serialized));
        } else {
            block.add(serialized);
        }
    }

    @Override
    public boolean mayRefuseLater() {
        return topic.mayRefuseLater();
    }

    /** Only a row with a block of its own can be skipped. The handler gets the row instead of the block. */
    @Override
    public void append(int partition, Row serialized, RefusalHandler handler) {
        if (empty.maxBytesOf(serialized) <= maxRowBytes) {
            append(partition, serialized);
            return;
        }
        long timestampMs = serialized.timestampMs();
        byte[] key = serialized.key().copyOfBytes();
        byte[] value = serialized.value().copyOfBytes();
        List<Header> headers = serialized.headers();
        send(partition);
        topic.append(
                partition,
                alone(serialized),
                (block, cause) -> handler.onRefused(
                        new ProducerRecord<>(block.topic(), partition, timestampMs, key, value, headers), cause));
    }

    /** Sends all collected rows. */
    void flush() {
        for (int partition = 0; partition < blocks.length; partition++) {
            send(partition);
        }
    }

    void flushAndRelease() {
        flush();
        Arrays.fill(blocks, null);
    }

    private void send(int partition) {
        BlockBuilder block = blocks[partition];
        if (block != null && block.rows() > 0) {
            ByteSink plain = block.bytes();
            byte[] compressed = compresses ? RowBlock.compress(plain.array(), plain.size()) : null;
            topic.append(
                    partition,
                    compressed == null ? record(plain.array(), plain.size()) : record(compressed, compressed.length));
            block.clear();
        }
    }

    private Row alone(Row serialized) {
        ByteSink block = factory.get().add(serialized).bytes();
        return record(block.array(), block.size());
    }

    /** A block has the present time, which a broker accepts whatever the times of its rows are. */
    private Row record(byte[] block, int length) {
        record.value().wrapBytes(block, 0, length);
        return record.reuse(System.currentTimeMillis(), List.of(), null);
    }
}
