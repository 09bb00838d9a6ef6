package io.splashdam.broker.controller;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A change of the cluster metadata, as stored in the metadata log.
 *
 * <pre>
 *   command = kind (1) · version of the kind (1) · fields; strings and maps with 4-byte counts, UTF-8
 * </pre>
 */
sealed interface MetadataCommand
        permits MetadataCommand.NodeStarted,
                MetadataCommand.TopicCreated,
                MetadataCommand.TopicDeleted,
                MetadataCommand.TopicConfigured,
                MetadataCommand.PartitionsAdded,
                MetadataCommand.ProducerIdsReserved,
                MetadataCommand.TopicTombstone,
                MetadataCommand.CommandsCounted,
                MetadataCommand.BrokerConfigured,
                MetadataCommand.GroupConfigured,
                MetadataCommand.FeatureSet,
                SecurityCommand {
    byte VERSION = 0;

    byte kind();

    void write(Writer to);

    /** The node was started. {@code number} counts its starts, from 1. */
    record NodeStarted(int number) implements MetadataCommand {
        @Override
        public byte kind() {
            return 1;
        }

        @Override
        public void write(Writer to) {
            to.int32(number);
        }
    }

    record TopicCreated(UUID id, String name, int partitions, Map<String, String> configs, int createdAtStart)
            implements MetadataCommand {
        @Override
        public byte kind() {
            return 2;
        }

        @Override
        public void write(Writer to) {
            to.uuid(id).string(name).int32(partitions).map(configs).int32(createdAtStart);
        }
    }

    record TopicDeleted(UUID id) implements MetadataCommand {
        @Override
        public byte kind() {
            return 3;
        }

        @Override
        public void write(Writer to) {
            to.uuid(id);
        }
    }

    /** The settings of a topic were replaced by these. */
    record TopicConfigured(UUID id, Map<String, String> configs) implements MetadataCommand {
        @Override
        public byte kind() {
            return 4;
        }

        @Override
        public void write(Writer to) {
            to.uuid(id).map(configs);
        }
    }

    /**
     * The number of partitions of a topic was changed. It decreases only when an increase that could not be applied is
     * undone.
     */
    record PartitionsAdded(UUID id, int partitions) implements MetadataCommand {
        @Override
        public byte kind() {
            return 5;
        }

        @Override
        public void write(Writer to) {
            to.uuid(id).int32(partitions);
        }
    }

    /** All producer ids below {@code next} are reserved. Some of them may never be used. */
    record ProducerIdsReserved(long next) implements MetadataCommand {
        @Override
        public byte kind() {
            return 6;
        }

        @Override
        public void write(Writer to) {
            to.int64(next);
        }
    }

    /** Used only in snapshots: a topic with this id existed and was deleted. */
    record TopicTombstone(UUID id) implements MetadataCommand {
        @Override
        public byte kind() {
            return 7;
        }

        @Override
        public void write(Writer to) {
            to.uuid(id);
        }
    }

    /** Used only in snapshots: the number of commands that the snapshot replaces. */
    record CommandsCounted(long count) implements MetadataCommand {
        @Override
        public byte kind() {
            return 8;
        }

        @Override
        public void write(Writer to) {
            to.int64(count);
        }
    }

    /**
     * The dynamic settings of a broker were replaced by these.
     *
     * @param broker the node id, or empty for the default of all brokers
     */
    record BrokerConfigured(String broker, Map<String, String> configs) implements MetadataCommand {
        @Override
        public byte kind() {
            return 9;
        }

        @Override
        public void write(Writer to) {
            to.string(broker).map(configs);
        }
    }

    /** The settings of a group were replaced by these. An empty map removes them. */
    record GroupConfigured(String group, Map<String, String> configs) implements MetadataCommand {
        @Override
        public byte kind() {
            return 10;
        }

        @Override
        public void write(Writer to) {
            to.string(group).map(configs);
        }
    }

    /**
     * The level of a feature was changed (KIP-584).
     *
     * @param change the number of feature changes so far, including this one
     */
    record FeatureSet(String name, int level, int change) implements MetadataCommand {
        @Override
        public byte kind() {
            return 11;
        }

        @Override
        public void write(Writer to) {
            to.string(name).int32(level).int32(change);
        }
    }

    default ByteBuffer encode() {
        Writer writer = new Writer();
        writer.int8(kind()).int8(VERSION);
        write(writer);
        return writer.done();
    }

    static MetadataCommand decode(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate();
        byte kind = in.get();
        byte version = in.get();
        if (version != VERSION) {
            throw unreadable(kind, version);
        }
        switch (kind) {
            case 1:
                return new NodeStarted(in.getInt());
            case 2:
                return new TopicCreated(uuid(in), string(in), in.getInt(), map(in), in.getInt());
            case 3:
                return new TopicDeleted(uuid(in));
            case 4:
                return new TopicConfigured(uuid(in), map(in));
            case 5:
                return new PartitionsAdded(uuid(in), in.getInt());
            case 6:
                return new ProducerIdsReserved(in.getLong());
            case 7:
                return new TopicTombstone(uuid(in));
            case 8:
                return new CommandsCounted(in.getLong());
            case 9:
                return new BrokerConfigured(string(in), map(in));
            case 10:
                return new GroupConfigured(string(in), map(in));
            case 11:
                return new FeatureSet(string(in), in.getInt(), in.getInt());
            case SecurityCommand.UserSet.KIND:
                return SecurityCommand.UserSet.read(in);
            case SecurityCommand.AclsChanged.KIND:
                return SecurityCommand.AclsChanged.read(in);
            case SecurityCommand.QuotasSet.KIND:
                return SecurityCommand.QuotasSet.read(in);
            default:
                throw unreadable(kind, version);
        }
    }

    private static IllegalStateException unreadable(byte kind, byte version) {
        return new IllegalStateException(
                "Expected a metadata command that this version knows, but found kind " + kind + " version " + version
                        + ". The data directory was written by a newer version of Splashdam: use that version.");
    }

    private static UUID uuid(ByteBuffer in) {
        return new UUID(in.getLong(), in.getLong());
    }

    static String string(ByteBuffer in) {
        return new String(bytes(in), StandardCharsets.UTF_8);
    }

    static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }

    static Map<String, String> map(ByteBuffer in) {
        int count = in.getInt();
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < count; i++) {
            map.put(string(in), string(in));
        }
        return map;
    }

    /** Encodes fields into a buffer that grows as necessary. */
    final class Writer {
        private ByteBuffer buffer = ByteBuffer.allocate(256);

        private ByteBuffer ensureCapacity(int bytes) {
            if (buffer.remaining() < bytes) {
                ByteBuffer larger = ByteBuffer.allocate(Math.max(buffer.capacity() * 2, buffer.position() + bytes));
                buffer = larger.put(buffer.flip());
            }
            return buffer;
        }

        Writer int8(byte value) {
            ensureCapacity(1).put(value);
            return this;
        }

        Writer int32(int value) {
            ensureCapacity(4).putInt(value);
            return this;
        }

        Writer int64(long value) {
            ensureCapacity(8).putLong(value);
            return this;
        }

        Writer uuid(UUID id) {
            return int64(id.getMostSignificantBits()).int64(id.getLeastSignificantBits());
        }

        Writer string(String value) {
            return bytes(value.getBytes(StandardCharsets.UTF_8));
        }

        Writer bytes(byte[] bytes) {
            int32(bytes.length);
            ensureCapacity(bytes.length).put(bytes);
            return this;
        }

        Writer map(Map<String, String> map) {
            int32(map.size());
            map.forEach((key, value) -> string(key).string(value));
            return this;
        }

        ByteBuffer done() {
            return buffer.flip();
        }
    }
}
