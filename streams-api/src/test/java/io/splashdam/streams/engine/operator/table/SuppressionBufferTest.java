package io.splashdam.streams.engine.operator.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.ValueLayout;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.watermark.HeldTimes;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The buffer behaves like a map on the heap, however little of it is on the heap. */
class SuppressionBufferTest {
    private static final Serde<Total> TOTAL = JsonSerde.of(Total.class);
    private static final Comparator<Held> ORDER =
            Comparator.comparingLong(Held::bufferTimeMs).thenComparing(Held::key);

    private final StateStores stores =
            new StateStores(List.of(new StoreSpec("held", ValueLayout.PLAIN, true)), new MemoryBackend(1), 4096);
    private final Map<String, Held> model = new HashMap<>();
    private final Random random = new Random(1);
    private SuppressionBuffer buffer;

    @TempDir
    Path temp;

    record Total(long count) {}

    private record Held(String key, long bufferTimeMs, long timestampMs, Total value) {}

    @AfterEach
    void close() {
        buffer.close();
        assertThat(temp).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1_000, 12_000, Long.MAX_VALUE})
    void equalsItsModel(long maxHeapBytes) {
        restart(maxHeapBytes);
        for (int step = 0; step < 6_000; step++) {
            boolean isFilling = step / 1_000 % 2 == 0;
            if (random.nextInt(10) < (isFilling ? 9 : 2) || model.isEmpty()) {
                put(randomKey(), random.nextInt(100));
            } else {
                removeFirst();
            }
            if (random.nextInt(50) == 0) {
                stores.commit(Map.of());
            }
            if (random.nextInt(700) == 0) {
                restart(maxHeapBytes);
            }
            if (random.nextInt(20) == 0) {
                checkTimes();
            }
        }
        while (!model.isEmpty()) {
            removeFirst();
        }
        assertThat(buffer.bytes()).isZero();
        assertThat(buffer.oldestMs()).isEqualTo(HeldTimes.NOTHING);
    }

    @Test
    void oldestTimeOfManyTimestampsIsALowerBoundThatAdvances() {
        restart(50_000);
        assertThat(buffer.oldestMs()).isEqualTo(HeldTimes.NOTHING);
        int count = 3 * SuppressionBuffer.MAX_TIME_RANGES;
        for (int i = 0; i < count; i++) {
            long timeMs = i * 7_919L % count;
            buffer.add(("k" + i).getBytes(UTF_8), change(timeMs, timeMs, new Total(i)));
        }

        for (long timeMs = 0; timeMs < count; timeMs++) {
            assertThat(buffer.firstTimeMs()).isEqualTo(timeMs);
            assertThat(buffer.oldestMs()).isBetween(timeMs - 100, timeMs);
            buffer.removeFirst();
        }
    }

    private void restart(long maxHeapBytes) {
        if (buffer != null) {
            buffer.close();
        }
        Codec<?> keys = Codecs.forStore(Serdes.String(), "held");
        buffer = new SuppressionBuffer(
                stores.store("held"),
                keys,
                Codecs.forStore(TOTAL, "held"),
                maxHeapBytes,
                temp.resolve("order")::toFile);
        if (random.nextBoolean()) {
            checkOldest();
        }
        buffer.restore();
    }

    /** Some keys are longer than a block of the file. */
    private String randomKey() {
        int number = random.nextInt(800);
        return "k" + number + "x".repeat(number % 100 == 0 ? 5_000 : number % 7);
    }

    private void put(String key, long timestampMs) {
        byte[] bytes = key.getBytes(UTF_8);
        Held before = model.get(key);
        Total value = new Total(random.nextInt(2_000));
        BufferedChange held = buffer.get(bytes);
        assertThat(held == null).isEqualTo(before == null);
        long bufferTimeMs = before == null ? timestampMs : before.bufferTimeMs;
        model.put(key, new Held(key, bufferTimeMs, timestampMs, value));
        if (held == null) {
            buffer.add(bytes, change(bufferTimeMs, timestampMs, value));
        } else if (random.nextBoolean()) {
            buffer.replace(bytes, change(held.bufferTimeMs(), timestampMs, value));
        } else {
            buffer.replace(bytes, change(held.bufferTimeMs(), timestampMs, before.value), before.value, value);
        }
        assertThat(buffer.count()).isEqualTo(model.size());
    }

    private static BufferedChange change(long bufferTimeMs, long timestampMs, Total value) {
        byte[] bytes = TOTAL.serializer().serialize("held", value);
        return new BufferedChange(
                bufferTimeMs, timestampMs, BufferedChange.Source.of(null), List.of(), null, null, bytes);
    }

    private void removeFirst() {
        Held expected = Collections.min(model.values(), ORDER);
        Map.Entry<byte[], BufferedChange> first = buffer.first();
        BufferedChange change = first.getValue();
        Total value = TOTAL.deserializer().deserialize("held", change.value());
        assertThat(new Held(new String(first.getKey(), UTF_8), buffer.firstTimeMs(), change.timestampMs(), value))
                .isEqualTo(expected);
        // A downstream lookup may read other keys before the removal.
        String other = randomKey();
        assertThat(buffer.get(other.getBytes(UTF_8)) != null).isEqualTo(model.containsKey(other));
        buffer.removeFirst();
        model.remove(expected.key);
    }

    private void checkTimes() {
        checkOldest();
        if (!model.isEmpty()) {
            assertThat(buffer.lastTimeMs()).isEqualTo(Collections.max(model.values(), ORDER).bufferTimeMs);
        }
    }

    private void checkOldest() {
        assertThat(buffer.oldestMs())
                .isEqualTo(model.values().stream()
                        .mapToLong(Held::timestampMs)
                        .min()
                        .orElse(HeldTimes.NOTHING));
    }
}
