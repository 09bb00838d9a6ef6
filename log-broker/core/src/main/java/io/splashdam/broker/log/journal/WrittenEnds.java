package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.segment.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records how far the logs with {@code durability=os} have been written, so that recovery notices if their segments lack
 * batches above the checkpoint (docs/internals/design/damage.md). Like those batches, the file is never forced. It has
 * a slot for each segment:
 *
 * <pre>
 *  crc (4)  generation (8)  topic id (16)  partition (4)  offset (8)  segment base (8)  position (4)  digest (4)
 * </pre>
 *
 * <p>Synchronized, because the append thread notes the ends, the flush thread writes them, and truncations remove them.
 */
public final class WrittenEnds implements AutoCloseable {

    private static final String PATH = JournalFiles.DIRECTORY + "/written-ends";
    private static final int SLOT_BYTES = 56;

    /** Changed slots that are at most this far apart are written together. */
    private static final int MAX_SLOTS_PER_WRITE = 128;

    private static final Logger logger = LoggerFactory.getLogger(WrittenEnds.class);

    private final Disk disk;
    private final CRC32C crc = new CRC32C();

    /** The slots of each log, the one of its last segment first. */
    private final Map<PartitionLog, Deque<Slot>> slots = new HashMap<>();

    private final BitSet used = new BitSet();
    private final BitSet changed = new BitSet();
    private ByteBuffer content = ByteBuffer.allocate(0);
    private long generation;
    private @Nullable DiskFile file;

    /** Describes the end of a segment after a write. */
    public record End(long offset, long segmentBase, int position, int digest) {}

    private record Slot(int index, long segmentBase) {}

    WrittenEnds(Disk disk) {
        this.disk = disk;
    }

    synchronized void start(long newGeneration) {
        generation = newGeneration;
    }

    /** Notes the end of a log after a write. */
    synchronized void note(PartitionLog log) {
        LogEnd end = log.end();
        int index = slotOf(log, end.segment().baseOffset());
        int at = index * SLOT_BYTES;
        content.position(at + Integer.BYTES)
                .putLong(generation)
                .putLong(log.id().topicId().getMostSignificantBits())
                .putLong(log.id().topicId().getLeastSignificantBits())
                .putInt(log.id().partition())
                .putLong(end.offset())
                .putLong(end.segment().baseOffset())
                .putInt(end.position())
                .putInt(end.digest())
                .putInt(at, checksum(crc, content, at));
        changed.set(index);
    }

    private int slotOf(PartitionLog log, long segmentBase) {
        Deque<Slot> own = slots.computeIfAbsent(log, any -> new ArrayDeque<>(2));
        if (own.isEmpty() || own.getFirst().segmentBase() != segmentBase) {
            own.addFirst(new Slot(used.nextClearBit(0), segmentBase));
            used.set(own.getFirst().index());
            if (used.length() * SLOT_BYTES > content.capacity()) {
                content = ByteBuffer.allocate(2 * used.length() * SLOT_BYTES).put(content.clear());
            }
            releaseCovered(own, log.coverage().checkpointOffset());
        }
        return own.getFirst().index();
    }

    /** Keeps the slots from that of the segment in which the checkpoint ends. */
    private void releaseCovered(Deque<Slot> own, long checkpointOffset) {
        long covered = own.stream()
                .filter(each -> each.segmentBase() <= checkpointOffset)
                .count();
        for (; covered > 1; covered--) {
            release(own.removeLast());
        }
    }

    private void release(Slot slot) {
        content.put(slot.index() * SLOT_BYTES, new byte[SLOT_BYTES]);
        used.clear(slot.index());
        changed.set(slot.index());
    }

    private static int checksum(CRC32C crc, ByteBuffer bytes, int at) {
        crc.reset();
        crc.update(bytes.array(), at + Integer.BYTES, SLOT_BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }

    /** Removes the ends of a log from the file, before the log is truncated or deleted. */
    synchronized void remove(PartitionLog log) {
        Deque<Slot> own = slots.remove(log);
        if (own != null) {
            own.forEach(this::release);
            write();
        }
    }

    /** Writes the changes. Must be called before the batches are acknowledged. */
    public synchronized void write() {
        try {
            for (int from = changed.nextSetBit(0); from >= 0; from = changed.nextSetBit(from)) {
                int to = changed.previousSetBit(from + MAX_SLOTS_PER_WRITE) + 1;
                if (file == null) {
                    file = disk.open(PATH);
                }
                file.write((long) from * SLOT_BYTES, content.slice(from * SLOT_BYTES, (to - from) * SLOT_BYTES));
                changed.clear(from, to);
            }
        } catch (IOException e) {
            // The next call tries again. Appends and checkpoints report a full or failed disk.
            logger.debug("Could not write {}", PATH, e);
        }
    }

    /** Returns the ends that the process with this generation has written. */
    public static Map<CheckpointEntry.Key, List<End>> read(Disk disk, long generation) throws IOException {
        Map<CheckpointEntry.Key, List<End>> ends = new HashMap<>();
        ByteBuffer bytes = LogFiles.read(disk, PATH);
        var crc = new CRC32C();
        for (int at = 0; at + SLOT_BYTES <= bytes.limit(); at += SLOT_BYTES) {
            if (bytes.position(at).getInt() == checksum(crc, bytes, at) && bytes.getLong() == generation) {
                var key = new CheckpointEntry.Key(new UUID(bytes.getLong(), bytes.getLong()), bytes.getInt());
                ends.computeIfAbsent(key, any -> new ArrayList<>())
                        .add(new End(bytes.getLong(), bytes.getLong(), bytes.getInt(), bytes.getInt()));
            }
        }
        return ends;
    }

    @Override
    public synchronized void close() throws IOException {
        changed.clear();
        if (file != null) {
            file.close();
        }
    }
}
