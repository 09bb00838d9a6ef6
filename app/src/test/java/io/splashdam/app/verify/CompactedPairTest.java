package io.splashdam.app.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.console.replicas.PartitionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A log has one character for each offset: a letter is a record with this key, and a capital letter its tombstone. A digit
 * is a record in a transaction, which + commits and - aborts. A dot is a removed record.
 */
class CompactedPairTest {
    private final PartitionState state = new PartitionState("t", 0, 1, List.of(1, 2), List.of(1, 2), List.of());
    private final PartitionCheck check = new PartitionCheck(Uuid.ZERO_UUID, state);

    @ParameterizedTest
    @CsvSource({
        "abAbz, ...bz, none",
        "..1+z, 1-1+z, none",
        "..1+z, 1+1+z, none",
        ".b.z, ab.z, 2 at 0",
        "ab.z, .b.z, 1 at 0",
        "..Az, a..z, 2 at 0",
        "..2+z, 1.2+z, 2 at 0",
        "..z, 1.z, 2 at 0",
        "...z, 1+.z, 2 at 0"
    })
    void aRecordThatCompactionDoesNotExplainIsADifference(String leader, String follower, String expected) {
        pass(leader, follower);
        pass(leader, follower);

        assertThat(check.isFinished()).isTrue();
        assertThat(check.difference()
                        .map(found -> found.broker() + " at " + found.offset())
                        .orElse("none"))
                .isEqualTo(expected);
    }

    private void pass(String... logs) {
        check.beginPass(state, true);
        while (check.canContinue()) {
            long offset = check.fetchOffset();
            Map<Integer, Window> windows = new HashMap<>();
            for (int id : check.brokersToRead()) {
                windows.put(id, Window.of(id, offset, fetch(logs[id - 1], (int) offset), logs[id - 1].length()));
            }
            check.onWindows(offset, windows, true);
        }
    }

    private static MemoryRecords fetch(String log, int offset) {
        char symbol = log.charAt(offset);
        if (symbol == '.') {
            return fetch(log, offset + 1);
        }
        if (symbol == '+' || symbol == '-') {
            var marker =
                    new EndTransactionMarker(symbol == '+' ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
            return MemoryRecords.withEndTransactionMarker(offset, 0, 0, 7, (short) 0, marker);
        }
        byte[] key = {(byte) Character.toLowerCase(symbol)};
        var record = new SimpleRecord(0, key, Character.isUpperCase(symbol) ? null : key);
        return Character.isDigit(symbol)
                ? MemoryRecords.withTransactionalRecords(offset, Compression.NONE, 7, (short) 0, 0, 0, record)
                : MemoryRecords.withRecords(offset, Compression.NONE, record);
    }
}
