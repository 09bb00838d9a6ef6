package io.splashdam.app.dump;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Decodes internal records in both encodings, and invalid bytes. */
class DecoderTest {
    @Test
    void decodesTransactionOfVersion0() {
        ByteBuffer value = ByteBuffer.allocate(200)
                .putShort((short) 0)
                .putLong(7)
                .putShort((short) 2)
                .putInt(60_000)
                .put((byte) 1);
        value.putInt(1)
                .put(string("orders"))
                .putInt(2)
                .putInt(0)
                .putInt(3)
                .putLong(11)
                .putLong(10);

        assertThat(decoded(Decoder.TRANSACTIONS, key((short) 0, "app"), value))
                .containsEntry("transactional_id", "app")
                .containsEntry("producer_id", 7L)
                .containsEntry("status", "Ongoing")
                .containsEntry("last_update", 11L)
                .containsEntry("start", 10L)
                .satisfies(fields ->
                        assertThat(fields.get("partitions")).hasToString("[{topic=orders, partitions=[0, 3]}]"));
    }

    @Test
    void decodesFlexibleTransactionOfVersion1() {
        ByteBuffer value = ByteBuffer.allocate(200)
                .putShort((short) 1)
                .putLong(7)
                .putShort((short) 2)
                .putInt(60_000)
                .put((byte) 4);
        value.put((byte) 2)
                .put((byte) 2)
                .put((byte) 't')
                .put((byte) 2)
                .putInt(5)
                .put((byte) 0)
                .putLong(11)
                .putLong(10);

        assertThat(decoded(Decoder.TRANSACTIONS, key((short) 0, "app"), value))
                .containsEntry("status", "CompleteCommit")
                .containsEntry("start", 10L)
                .satisfies(fields -> assertThat(fields.get("partitions")).hasToString("[{topic=t, partitions=[5]}]"));
    }

    @Test
    void decodesEpochOfConsumerGroups() {
        ByteBuffer epoch = ByteBuffer.allocate(20).putShort((short) 0).putInt(9).put((byte) 0);

        assertThat(decoded(Decoder.OFFSETS, key((short) 3, "g"), epoch))
                .containsEntry("kind", "consumer group")
                .containsEntry("group", "g")
                .containsEntry("epoch", 9);
    }

    @Test
    void decodesUpdatesOfSharePartitions() {
        byte[] key = ByteBuffer.allocate(25)
                .put(key((short) 1, "g"))
                .putLong(0)
                .putLong(1)
                .putInt(3)
                .array();
        ByteBuffer value =
                ByteBuffer.allocate(50).putShort((short) 0).putInt(2).putInt(7).putLong(40);
        value.put((byte) 2)
                .putLong(42)
                .putLong(44)
                .put((byte) 2)
                .putShort((short) 1)
                .putShort((short) 0);

        assertThat(decoded(Decoder.ofDirectory("__share_group_state-0"), key, value))
                .containsEntry("kind", "update")
                .containsEntry("topic_id", "AAAAAAAAAAAAAAAAAAAAAQ")
                .containsEntry("partition", 3)
                .containsEntry("leader_epoch", 7)
                .containsEntry("start_offset", 40L)
                .satisfies(fields -> assertThat(fields.get("batches"))
                        .hasToString("[{first_offset=42, last_offset=44, state=acknowledged, delivery_count=1}]"));
    }

    @Test
    void decodesTombstones() {
        var fields = new LinkedHashMap<String, Object>();
        Decoder.OFFSETS.decode(key((short) 2, "g"), null, fields);

        assertThat(fields).containsEntry("group", "g").containsEntry("deleted", true);
    }

    @Test
    void invalidBytesDoNotThrow() {
        for (long seed = 0; seed < 20_000; seed++) {
            var random = new Random(seed);
            byte[] key = new byte[random.nextInt(30)];
            byte[] value = new byte[random.nextInt(60)];
            random.nextBytes(key);
            random.nextBytes(value);
            if (key.length > 2 && random.nextBoolean()) {
                key[0] = 0;
                key[1] = (byte) random.nextInt(24);
            }
            if (value.length > 2 && random.nextBoolean()) {
                value[0] = 0;
                value[1] = (byte) random.nextInt(5);
            }
            var fields = new LinkedHashMap<String, Object>();

            Decoder.values()[random.nextInt(Decoder.values().length)].decode(key, value, fields);

            assertThat(fields).as("seed %d", seed).isNotEmpty();
        }
    }

    private static Map<String, Object> decoded(Decoder decoder, byte[] key, ByteBuffer value) {
        var fields = new LinkedHashMap<String, Object>();
        decoder.decode(key, Arrays.copyOf(value.array(), value.position()), fields);
        return fields;
    }

    private static byte[] key(short kind, String name) {
        byte[] text = string(name);
        return ByteBuffer.allocate(2 + text.length).putShort(kind).put(text).array();
    }

    private static byte[] string(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(2 + bytes.length)
                .putShort((short) bytes.length)
                .put(bytes)
                .array();
    }
}
