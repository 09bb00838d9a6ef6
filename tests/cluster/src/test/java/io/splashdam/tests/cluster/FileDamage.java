package io.splashdam.tests.cluster;

import io.splashdam.broker.log.directory.LogCorrupter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/** Lists the ways in which a disk damages a file. */
enum FileDamage {
    FLIPPED_BITS,
    LOST_WRITE,
    MISDIRECTED_WRITE,
    CUT,
    MISSING;

    private static final int PLACES = 3;
    private static final int SECTOR_BYTES = 512;

    /** Returns the files of a data directory that have content, by kinds such as {@code logs/N.index}. */
    static Map<String, List<Path>> filesByKind(Path data) {
        Map<String, List<Path>> kinds = new TreeMap<>();
        LogCorrupter.files(data, "").stream()
                .filter(file -> file.toFile().isFile() && file.toFile().length() > 0)
                .filter(file -> !file.toString().matches(".*(\\.tmp|\\.deleted|replaced.*|damaged.*)"))
                .forEach(file -> kinds.computeIfAbsent(kindOf(data.relativize(file)), kind -> new ArrayList<>())
                        .add(file));
        return kinds;
    }

    private static String kindOf(Path file) {
        return file.toString()
                .replaceFirst("^logs/__[^/]+/(.*\\.log)$", "logs/internal $1")
                .replaceFirst("^logs/[^/]+/", "logs/")
                .replaceAll("\\d+", "N");
    }

    /** Damages a file in place, so that a process that has opened it sees the damage. */
    void apply(Path path, Random random) throws IOException {
        byte[] bytes = Files.readAllBytes(path);
        // Files that are allocated in advance end with zeros.
        int used = bytes.length;
        while (used > 1 && bytes[used - 1] == 0) {
            used--;
        }
        if (this == MISSING || used == 0) {
            Files.delete(path);
            return;
        }
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            for (int i = 0; i < PLACES; i++) {
                int at = random.nextInt(used);
                int count = Math.min(SECTOR_BYTES, used - at);
                file.seek(at);
                switch (this) {
                    case FLIPPED_BITS -> file.write(bytes[at] ^ 1 << random.nextInt(8));
                    case LOST_WRITE -> file.write(new byte[count]);
                    case MISDIRECTED_WRITE -> file.write(bytes, random.nextInt(used - count + 1), count);
                    default -> file.setLength(Math.min(at, file.length()));
                }
            }
        }
    }
}
