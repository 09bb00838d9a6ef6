package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.util.List;

/**
 * Manages the segments that have been taken out of a log because of damage. They may contain the last sound copy of a
 * record, so they are only deleted when the replica is in sync again. Their names are {@code OFFSET.log.N.aside}.
 */
public final class AsideFiles {
    private static final String ENDING = ".aside";

    private AsideFiles() {}

    /** Returns an unused path for the segment whose files begin with {@code stem}. */
    public static String newPath(Disk disk, String stem) {
        int number = 1;
        while (disk.exists(stem + LogFiles.LOG + '.' + number + ENDING)) {
            number++;
        }
        return stem + LogFiles.LOG + '.' + number + ENDING;
    }

    /** Returns the paths of the files in the directory of a log, by ascending base offset. */
    public static List<String> list(Disk disk, String directory) throws IOException {
        return disk.list(directory).stream()
                .filter(name -> name.endsWith(ENDING))
                .map(name -> directory + '/' + name)
                .toList();
    }

    /** Deletes the files in the directory of a log. */
    public static void delete(Disk disk, String directory) throws IOException {
        for (String path : list(disk, directory)) {
            disk.delete(path);
        }
    }
}
