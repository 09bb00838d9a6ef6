package io.splashdam.broker.simulation;

import io.splashdam.broker.log.PartitionMetadata;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.log.journal.CheckpointEntry;
import io.splashdam.broker.log.journal.CheckpointFile;
import io.splashdam.broker.log.journal.LastHeader;
import io.splashdam.broker.record.BatchView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Injects one storage fault into a random file of a data directory. These faults are left out:
 *
 * <ul>
 *   <li>Above the checkpoint of a log with {@code durability=os}, batches are only lost, and only in a cluster. A single
 *       node cannot get them back, and a power failure can remove the trace of a changed header.
 *   <li>The header of the newest journal entry is only overwritten if its copy survives.
 * </ul>
 */
public final class DiskDamage {
    private static final int ENTRY_MAGIC = 0x53444a45;
    private static final int ENTRY_HEADER_BYTES = 56;
    private static final int ENTRY_PART_BYTES = 60;
    private static final int UNCHECKED_HEADER_BYTES = 17;

    private final SimulatedDisk disk;
    private final RandomGenerator random;
    private final Predicate<String> isOs;
    private final NavigableMap<String, SimulatedFile> files;
    private final List<CheckpointEntry> checkpoint = new ArrayList<>();
    private final @Nullable Place newestEntry;
    private boolean mayLoseUnforced;

    /** Specifies what happens to a file. */
    public enum Kind {
        FLIPPED_BIT,
        LOST_WRITE,
        /** The write is lost, and overwrites a part of another file. */
        MISDIRECTED_WRITE,
        CUT_FILE,
        MISSING_FILE,
        /** The directory of a log. */
        MISSING_DIRECTORY
    }

    /** Describes an injected fault. Only a misdirected write has two places. */
    public record Fault(Kind kind, List<Place> places) {
        /** Returns whether it has only hit files that the broker can rebuild. */
        public boolean isOfDerivedFiles() {
            return kind != Kind.MISSING_DIRECTORY
                    && places.stream()
                            .noneMatch(each -> each.type()
                                    .matches("log|cleaned|segment-swap|journal|checkpoint|properties|metadata"));
        }
    }

    /** Identifies a byte of a file. */
    public record Place(String path, int position) {
        /** Returns the ending of the file, or its name if it has none. */
        public String type() {
            return path.substring(Math.max(path.lastIndexOf('.'), path.lastIndexOf('/')) + 1);
        }
    }

    /** @param isOs whether the log in a directory may have {@code durability=os}, if the checkpoint does not know it */
    public DiskDamage(SimulatedDisk disk, RandomGenerator random, Predicate<String> isOs) throws IOException {
        this.disk = disk;
        this.random = random;
        this.isOs = isOs;
        files = disk.files("");
        files.values().removeIf(each -> each.size() == 0);
        if (files.containsKey(CheckpointFile.PATH)) {
            checkpoint.addAll(CheckpointFile.read(copyOf(CheckpointFile.PATH)).entries());
        }
        newestEntry = newestEntry(disk);
    }

    /** Also lets the batches above the checkpoint of a log with {@code durability=os} get lost. */
    public DiskDamage inCluster() {
        mayLoseUnforced = true;
        return this;
    }

    /** Reading the real disk would count as its operations. */
    private MemoryDisk copyOf(String path) throws IOException {
        MemoryDisk copy = new MemoryDisk();
        copy.createDirectories(SimulatedDisk.parent(path));
        if (files.containsKey(path)) {
            LogFiles.writeAt(copy, path, 0, files.get(path).content(), false);
        }
        return copy;
    }

    /** Returns where the newest entry of the journal begins, or null if there is none. */
    public static @Nullable Place newestEntry(SimulatedDisk disk) {
        var entries = new TreeMap<long[], Place>(Arrays::compare);
        disk.files("journal").forEach((path, file) -> {
            ByteBuffer bytes = file.content();
            for (int at = 0; at + ENTRY_HEADER_BYTES <= bytes.limit(); at += SimulatedFile.SECTOR_BYTES) {
                if (bytes.getInt(at) == ENTRY_MAGIC && !path.equals(LastHeader.PATH)) {
                    // The generation and the sequence number.
                    entries.put(new long[] {bytes.getLong(at + 28), bytes.getLong(at + 36)}, new Place(path, at));
                }
            }
        });
        return entries.isEmpty() ? null : entries.lastEntry().getValue();
    }

    /** Injects a fault of one of these kinds. Returns null if it has found no place for one. */
    public @Nullable Fault inject(List<Kind> kinds) throws IOException {
        for (int attempt = 0; attempt < 20 && !files.isEmpty(); attempt++) {
            Kind kind = anyOf(kinds);
            String path = anyFile();
            List<Place> places = switch (kind) {
                case FLIPPED_BIT -> flipBit(path);
                case LOST_WRITE -> loseWrite(path, null);
                case MISDIRECTED_WRITE -> loseWrite(path, anyFile());
                case CUT_FILE -> cut(path);
                case MISSING_FILE -> remove(path, path);
                case MISSING_DIRECTORY -> removeDirectory(SimulatedDisk.parent(path));
            };
            if (!places.isEmpty()) {
                return new Fault(kind, places);
            }
        }
        return null;
    }

    /** Each type of file is equally likely, except for segments and the journal. */
    private String anyFile() {
        Map<String, List<String>> byType = files.keySet().stream()
                .collect(Collectors.groupingBy(path -> new Place(path, 0).type(), TreeMap::new, Collectors.toList()));
        List<String> types = new ArrayList<>(byType.keySet());
        types.addAll(Collections.nCopies(8, "log"));
        types.addAll(Collections.nCopies(4, "journal"));
        types.retainAll(byType.keySet());
        return anyOf(byType.get(anyOf(types)));
    }

    private <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Place> flipBit(String path) throws IOException {
        int position = random.nextInt(files.get(path).size());
        if (path.endsWith(LogFiles.LOG) && random.nextBoolean()) {
            position = anyBatch(path) + random.nextInt(UNCHECKED_HEADER_BYTES);
        } else if (newestEntry != null && path.startsWith("journal") && random.nextInt(4) > 0) {
            // Most of the journal is not needed any more.
            return flipBit(newestEntry.path(), newestEntry.position() + random.nextInt(-600, 300));
        }
        return flipBit(path, position);
    }

    private List<Place> flipBit(String path, int position) throws IOException {
        if (position < 0 || position >= Math.min(files.get(path).size(), exposedBytes(path))) {
            return List.of();
        }
        disk.flip(path, position, 1 << random.nextInt(8));
        return List.of(new Place(path, position));
    }

    private int anyBatch(String path) {
        List<Integer> positions = new ArrayList<>(List.of(0));
        BatchView batch = new BatchView().wrap(files.get(path).content(), 0);
        while (batch.isComplete()) {
            positions.add(batch.wrap(batch.buffer(), batch.position() + batch.sizeBytes())
                    .position());
        }
        return anyOf(positions);
    }

    private List<Place> loseWrite(String path, @Nullable String target) throws IOException {
        SimulatedFile file = files.get(path);
        if (file.recentWrites().isEmpty()) {
            return List.of();
        }
        SimulatedFile.Write write = anyOf(file.recentWrites());
        int bytes = write.before().length;
        List<Place> places = new ArrayList<>(List.of(new Place(path, write.position())));
        if (target != null) {
            int size = files.get(target).size();
            places.add(new Place(target, write.position() < size ? write.position() : random.nextInt(size)));
        }
        for (Place each : places) {
            if (!mayOverwrite(each, bytes, places)) {
                return List.of();
            }
        }
        byte[] written = Arrays.copyOfRange(file.content().array(), write.position(), write.end());
        file.damage(write.position(), write.before());
        if (target != null) {
            files.get(target).damage(places.get(1).position(), written);
        }
        return places;
    }

    private boolean mayOverwrite(Place from, int bytes, List<Place> all) throws IOException {
        int end = Math.min(from.position() + bytes, files.get(from.path()).size());
        boolean hasNewestHeader = newestEntry != null
                && newestEntry.path().equals(from.path())
                && from.position() < newestEntry.position() + ENTRY_HEADER_BYTES
                && newestEntry.position() < end;
        boolean isOnlyLost = mayLoseUnforced && from.equals(all.get(0));
        return (isOnlyLost || end <= exposedBytes(from.path())) && (!hasNewestHeader || writeBackCopy(all));
    }

    /** Returns false if the newest header has no copy outside these places. */
    private boolean writeBackCopy(List<Place> damaged) {
        SimulatedFile copy = files.get(LastHeader.PATH);
        ByteBuffer journal = files.get(newestEntry.path()).content();
        int at = newestEntry.position();
        long bytes = ENTRY_HEADER_BYTES
                + ENTRY_PART_BYTES * Integer.toUnsignedLong(journal.getInt(at + ENTRY_HEADER_BYTES - Integer.BYTES));
        if (copy == null || at + bytes > journal.limit() || !copy.holds(0, journal.slice(at, (int) bytes))) {
            return false;
        }
        copy.force();
        return damaged.stream().noneMatch(each -> each.path().equals(LastHeader.PATH));
    }

    private List<Place> cut(String path) throws IOException {
        int size = path.endsWith(LogFiles.LOG) && random.nextBoolean()
                ? anyBatch(path)
                : random.nextInt(files.get(path).size());
        if (size >= files.get(path).size() || (!mayLoseUnforced && size >= exposedBytes(path))) {
            return List.of();
        }
        files.get(path).cut(size);
        return List.of(new Place(path, size));
    }

    private List<Place> removeDirectory(String directory) throws IOException {
        return directory.startsWith(LogFiles.LOGS + '/')
                ? remove(directory, directory + '/' + PartitionMetadata.FILE)
                : List.of();
    }

    private List<Place> remove(String path, String representative) throws IOException {
        if (!mayLoseUnforced && exposedBytes(representative) == 0) {
            return List.of();
        }
        disk.lose(path);
        return List.of(new Place(path, 0));
    }

    /** Returns how many bytes at the start of a file may be damaged. */
    private int exposedBytes(String path) throws IOException {
        String directory = SimulatedDisk.parent(path);
        if (!path.endsWith(LogFiles.LOG) && !path.endsWith(PartitionMetadata.FILE)) {
            return Integer.MAX_VALUE;
        }
        UUID topicId = PartitionMetadata.read(copyOf(directory + '/' + PartitionMetadata.FILE), directory);
        CheckpointEntry entry = checkpoint.stream()
                .filter(each -> each.topicId().equals(topicId) && directory.endsWith("-" + each.partition()))
                .findFirst()
                .orElse(null);
        if (entry == null || !entry.isOs()) {
            return entry == null && isOs.test(directory) ? 0 : Integer.MAX_VALUE;
        }
        long base = LogFiles.offsetOf(path.substring(directory.length() + 1), LogFiles.LOG);
        if (entry.offset() == entry.startOffset() || base > entry.segmentBase()) {
            return 0;
        }
        return base == entry.segmentBase() ? entry.position() : Integer.MAX_VALUE;
    }
}
