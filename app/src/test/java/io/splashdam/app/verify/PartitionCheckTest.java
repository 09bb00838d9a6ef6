package io.splashdam.app.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.console.replicas.PartitionState;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log is written as a text with one character for each offset. A dot is a removed record, and a bar separates batches. */
class PartitionCheckTest {
    private final PartitionCheck check = new PartitionCheck(Uuid.ZERO_UUID, state(1));

    @ParameterizedTest
    @CsvSource({
        "false, ab|cd|ef, -1",
        "false, ab|cX|eY, 3",
        "false, ab|c.|ef, 3",
        "false, ab|c|def, 2",
        "false, ab|c!|ef, 2",
        "true, .b|..|.f, -1",
        "true, ab|..|.., -1",
        "true, .b|.X|ef, 3"
    })
    void firstDifferenceIsNamed(boolean isCompacted, String third, long offset) {
        pass(1, isCompacted, "ab|cd|ef", "ab|cd|ef", third);
        pass(1, isCompacted, "ab|cd|ef", "ab|cd|ef", third);

        assertThat(check.isFinished()).isTrue();
        assertThat(check.difference().map(Verdict.Difference::offset).orElse(-1L))
                .isEqualTo(offset);
        assertThat(check.difference().stream()).allMatch(difference -> difference.broker() == 3);
    }

    @Test
    void corruptLeaderIsBlamed() {
        pass(2, false, "a|b", "a|!", "a|b");
        pass(2, false, "a|b", "a|!", "a|b");

        assertThat(check.difference().orElseThrow().reason()).contains("broker 2", "invalid checksum");
    }

    @Test
    void retentionMayDiffer() {
        pass(1, false, "..|cd|ef", "ab|cd|ef", "..|..|ef");

        assertThat(check.isFinished()).isTrue();
        assertThat(check.checkedOffsets()).isEqualTo(4);
    }

    @Test
    void differenceThatIsTruncatedIsNoAlarm() {
        pass(1, false, "a|b", "a|b", "a|X");
        assertThat(check.difference()).isEmpty();
        pass(1, false, "a|b", "a|b", "a|b");

        assertThat(check.difference()).isEmpty();
        assertThat(check.isFinished()).isTrue();
    }

    @Test
    void laggingReplicaIsStillComparedAfterItsElection() {
        pass(1, false, "a|b|c", "a|b|c", "a");
        assertThat(check.unverified()).containsExactly(new Verdict.Unverified("t", 0, 3, 2L, "it is behind"));

        pass(3, false, "a|b|c", "a|b|c", "a|X|c");
        pass(3, false, "a|b|c", "a|b|c", "a|X|c");

        assertThat(check.difference().orElseThrow().offset()).isEqualTo(1);
    }

    private void pass(int leader, boolean isCompacted, String... logs) {
        check.beginPass(state(leader), isCompacted);
        for (int id = 1; id <= logs.length; id++) {
            check.onStart(
                    id,
                    isCompacted
                            ? 0
                            : logs[id - 1]
                                    .replace("|", "")
                                    .replaceFirst("[^.].*", "")
                                    .length());
        }
        while (check.canContinue()) {
            long offset = check.fetchOffset();
            Map<Integer, Window> windows = new HashMap<>();
            check.brokersToRead()
                    .forEach(id -> windows.put(
                            id,
                            Window.of(
                                    id,
                                    offset,
                                    fetch(logs[id - 1], offset),
                                    logs[id - 1].replace("|", "").length())));
            check.onWindows(offset, windows, true);
        }
    }

    private static MemoryRecords fetch(String log, long offset) {
        long base = 0;
        for (String values : log.split("\\|", -1)) {
            if (base + values.length() > offset && !values.matches("\\.+")) {
                return batch(base, values);
            }
            base += values.length();
        }
        return MemoryRecords.EMPTY;
    }

    /** An exclamation mark makes the checksum invalid. */
    private static MemoryRecords batch(long base, String values) {
        var builder =
                MemoryRecords.builder(ByteBuffer.allocate(256), Compression.NONE, TimestampType.CREATE_TIME, base);
        IntStream.range(0, values.length())
                .filter(i -> values.charAt(i) != '.')
                .forEach(i -> builder.appendWithOffset(base + i, 0, null, new byte[] {(byte) values.charAt(i)}));
        builder.overrideLastOffset(base + values.length() - 1);
        MemoryRecords records = builder.build();
        if (values.contains("!")) {
            records.buffer().put(records.sizeInBytes() - 2, (byte) 0);
        }
        return records;
    }

    private static PartitionState state(int leader) {
        return new PartitionState("t", 0, leader, List.of(1, 2, 3), List.of(1, 2, 3), List.of());
    }
}
