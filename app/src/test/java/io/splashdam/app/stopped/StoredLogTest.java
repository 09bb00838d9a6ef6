package io.splashdam.app.stopped;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.FileRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredLogTest {
    @TempDir
    Path directory;

    @Test
    void onlyCommittedRecordsAreRead() throws IOException {
        try (FileRecords file =
                FileRecords.open(directory.resolve("00000000000000000000.log").toFile())) {
            file.append(transactional(0, 1, "aborted"));
            file.append(transactional(1, 2, "committed"));
            file.append(marker(2, 1, ControlRecordType.ABORT));
            file.append(transactional(3, 1, "committed after an abort"));
            file.append(marker(4, 2, ControlRecordType.COMMIT));
            file.append(marker(5, 1, ControlRecordType.COMMIT));
            file.append(transactional(6, 2, "open"));
            file.append(MemoryRecords.withRecords(7, Compression.NONE, new SimpleRecord("plain".getBytes(UTF_8))));
        }
        Files.writeString(directory.resolve("00000000000000000008.log"), "torn");

        var log = new StoredLog(directory);
        List<String> values = new ArrayList<>();
        log.forEach(record -> values.add(UTF_8.decode(record.value()).toString()));

        assertThat(values).containsExactly("committed", "committed after an abort", "plain");
        assertThat(log.unreadableBytes()).isEqualTo(4);
    }

    private static MemoryRecords transactional(long offset, long producerId, String value) {
        return MemoryRecords.withTransactionalRecords(
                offset, Compression.NONE, producerId, (short) 0, 0, 0, new SimpleRecord(value.getBytes(UTF_8)));
    }

    private static MemoryRecords marker(long offset, long producerId, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(
                offset, 0, 0, producerId, (short) 0, new EndTransactionMarker(type, 0));
    }
}
