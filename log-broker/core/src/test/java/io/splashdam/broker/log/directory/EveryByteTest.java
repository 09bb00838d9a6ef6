package io.splashdam.broker.log.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.log.LogConfig;
import io.splashdam.broker.log.LogConfigBuilder;
import io.splashdam.broker.log.LogDirectoryConfig;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.segment.LogSlice;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.EndTransactionMarker;
import io.splashdam.broker.simulation.QuietLogging;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Damages each byte of each file of a stopped node. Readers must get the same as before, or an error. */
@ExtendWith(QuietLogging.class)
class EveryByteTest {
    private static final LogConfig CONFIG = LogConfigBuilder.from(LogFixture.FSYNC)
            .withSegmentBytes(330)
            .withIndexIntervalBytes(100)
            .build();
    private static final LogDirectoryConfig CLUSTER = LogFixture.SMALL.inCluster("cluster");
    private static final int BATCHES = 12;

    private final Map<String, byte[]> files = new TreeMap<>();

    /**
     * Writes aborted transactions with gaps between their offsets, as after compaction, and timestamps out of order.
     */
    private List<Object> fill(LogDirectoryConfig config) throws IOException {
        Disk disk = new MemoryDisk();
        LogFixture node = new LogFixture(disk, CONFIG, config);
        for (int i = 0; i < BATCHES; i++) {
            ByteBuffer batch = i % 3 == 2
                    ? new EndTransactionMarker(i == 5, 0).toBatch(7, (short) 0, 1_000)
                    : data(i - i / 3, 1_000 + i * 7 % BATCHES);
            batch.putLong(0, i * 5L).putInt(12, i / 4);
            node.log.appender().stageCopied(batch);
            node.log.appender().writeStaged(1_000);
        }
        List<Object> answers = answersOf(node.log);
        node.directory.close();
        for (String directory : List.of("", "logs/t-0/")) {
            for (String name : disk.list(directory.replaceAll("/$", ""))) {
                if (disk.size(directory + name) > 0) {
                    files.put(
                            directory + name,
                            LogFiles.read(disk, directory + name).array());
                }
            }
        }
        return answers;
    }

    private static ByteBuffer data(int sequence, long timestampMs) {
        BatchBuilder builder =
                new BatchBuilder().producer(7, (short) 0, sequence).transactional(true);
        builder.begin(ByteBuffer.allocate(128));
        builder.append(timestampMs, new byte[1], new byte[1]);
        return builder.build();
    }

    private static List<Object> answersOf(PartitionLog log) throws IOException {
        List<Object> answers = new ArrayList<>(
                List.of(log.startOffset(), log.endOffset(), log.appender().producers()));
        for (int i = 0; i < BATCHES; i++) {
            LogSlice slice = log.read(Math.min(i * 5L, log.endOffset()), 150, Long.MAX_VALUE, true);
            answers.add(slice.read());
            answers.add(slice.abortedTransactions());
            slice.release();
            answers.add(log.offsetForTime(1_000 + i, Long.MAX_VALUE));
            answers.add(log.endOffsetForEpoch(i));
        }
        return answers;
    }

    /** Returns null if the node reports the damage. */
    private @Nullable List<Object> answersWith(LogDirectoryConfig config, String path, byte @Nullable [] content)
            throws IOException {
        Disk disk = new MemoryDisk();
        disk.createDirectories("logs/t-0");
        disk.createDirectories("journal");
        disk.open("journal/00.journal").close();
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            byte[] bytes = each.getKey().equals(path) ? content : each.getValue();
            if (bytes != null) {
                LogFiles.writeAt(disk, each.getKey(), 0, ByteBuffer.wrap(bytes), false);
            }
        }
        PartitionLog log = null;
        try {
            log = new LogFixture(disk, CONFIG, config).log;
            return log.damage().isSound() ? answersOf(log) : null;
        } catch (CorruptLogException | DirectoryUnusableException e) {
            assertThat(log == null ? !config.isReplicated() : log.damage().isDamaged())
                    .as(e.getMessage())
                    .isTrue();
            return null;
        }
    }

    /** Returns the types of the files whose damage is reported instead of repaired. */
    private Set<String> damageEveryByte(LogDirectoryConfig config, int step) throws IOException {
        List<Object> expected = fill(config);
        Set<String> reported = new TreeSet<>();
        for (String path : files.keySet()) {
            byte[] sound = files.get(path);
            List<byte @Nullable []> variants = new ArrayList<>();
            variants.add(null);
            for (int i = 0; i < sound.length; i += step) {
                byte[] flipped = sound.clone();
                flipped[i] ^= (byte) (1 << i % 3);
                variants.add(flipped);
            }
            variants.add(Arrays.copyOf(sound, sound.length / 2));
            for (int i = 0; i < variants.size(); i++) {
                List<Object> answers = answersWith(config, path, variants.get(i));
                if (answers == null) {
                    reported.add(path.substring(path.lastIndexOf('.') + 1));
                } else {
                    assertThat(answers).as("variant %d of %s", i, path).isEqualTo(expected);
                }
            }
        }
        assertThat(String.join(" ", files.keySet())).contains(".txnindex", ".timeindex", ".digests", "segment-list");
        return reported;
    }

    @Test
    void aNodeOfAClusterStartsAndRebuildsAllButItsBatchesAndItsCheckpoint() throws IOException {
        assertThat(damageEveryByte(CLUSTER, 1)).containsExactly("checkpoint", "log");
    }

    @Test
    void aSingleNodeAlsoNeedsItsIdentity() throws IOException {
        assertThat(damageEveryByte(LogFixture.SMALL, 5)).containsExactly("checkpoint", "log", "properties");
    }

    @Test
    void batchesAreVerifiedBeforeTheKernelSendsThem() throws IOException {
        Disk disk = new MemoryDisk();
        LogFixture node = new LogFixture(disk, LogConfigBuilder.defaults());
        for (int i = 0; i < 9; i++) {
            // These records were not just written, and cross the parts in which they are verified.
            node.append(1, i == 4 ? 600_000 : 65_460, 1_000);
        }
        LogSlice slice = node.log.read(0, Integer.MAX_VALUE, Long.MAX_VALUE, true);
        slice.verify();
        slice.file().write(500_000, ByteBuffer.wrap(new byte[] {99}));

        assertThatThrownBy(slice::verify).isInstanceOf(CorruptLogException.class);
        assertThat(node.log.damage().isDamaged()).isTrue();
    }

    @Test
    void onlyTheSliceThatWasVerifiedAheadIsNotReadAgain() throws IOException {
        LogFixture node = new LogFixture(new MemoryDisk(), LogConfigBuilder.defaults());
        for (int i = 0; i < 9; i++) {
            node.append(1, 65_460, 1_000);
        }

        node.log.verifyAhead(3, 200_000, Long.MAX_VALUE);

        assertThat(node.log.read(3, 200_000, Long.MAX_VALUE, true).verify()).isFalse();
        assertThat(node.log.read(3, 300_000, Long.MAX_VALUE, true).verify()).isTrue();
        LogSlice next = node.log.read(6, 200_000, Long.MAX_VALUE, true);
        next.file().write(next.position() + 1_000, ByteBuffer.wrap(new byte[] {99}));
        assertThatThrownBy(() -> node.log.verifyAhead(6, 200_000, Long.MAX_VALUE))
                .isInstanceOf(CorruptLogException.class);
        assertThatThrownBy(() -> node.log.read(6, 200_000, Long.MAX_VALUE, true).verify())
                .isInstanceOf(CorruptLogException.class);
    }
}
