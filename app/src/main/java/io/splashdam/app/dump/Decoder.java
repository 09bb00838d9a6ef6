package io.splashdam.app.dump;

import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Decodes the records of internal topics. */
enum Decoder {
    /** {@code __consumer_offsets}. */
    OFFSETS {
        @Override
        void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
            OffsetsTopic.read(key, value, fields);
        }
    },
    /** {@code __transaction_state}. */
    TRANSACTIONS {
        @Override
        void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
            TransactionsTopic.read(key, value, fields);
        }
    },
    /** {@code __share_group_state}. */
    SHARE_STATE {
        @Override
        void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
            ShareStateTopic.read(key, value, fields);
        }
    };

    /** Returns the decoder for the partition with this directory name, or null if its topic is not internal. */
    static @Nullable Decoder ofDirectory(String directory) {
        if (directory.startsWith("__consumer_offsets-")) {
            return OFFSETS;
        }
        if (directory.startsWith("__share_group_state-")) {
            return SHARE_STATE;
        }
        return directory.startsWith("__transaction_state-") ? TRANSACTIONS : null;
    }

    abstract void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields);

    /**
     * Adds the decoded record to {@code fields}. Adds the bytes in hexadecimal form if they do not match the schema,
     * because a newer broker may have written them.
     */
    void decode(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
        try {
            read(key, value, fields);
        } catch (IllegalArgumentException e) {
            fields.put("unknown_key", HexFormat.of().formatHex(key));
            fields.put("unknown_value", value == null ? "null" : HexFormat.of().formatHex(value));
        }
    }
}
