package io.splashdam.broker.log.segment;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Manages the segments that have been taken out of a log because of damage. They may contain the last sound copy of a
 * record. Their names are {@code BASE.log.END.N.aside}, without the end offset if it is not known.
 */
public final class AsideFiles {

    /** Stands for an end offset that is not known, and is greater than all others. */
    public static final long UNKNOWN_END = Long.MAX_VALUE;

    private static final String ENDING = ".aside";
    private static final Pattern END = Pattern.compile("\\.log\\.(\\d{1,18})\\.\\d+\\.aside$");

    private AsideFiles() {}

    /** Returns an unused path for the segment whose files begin with {@code stem}. */
    static String newPath(Disk disk, String stem, long endOffset) {
        String prefix = stem + LogFiles.LOG + '.' + (endOffset == UNKNOWN_END ? "" : endOffset + ".");
        int number = 1;
        while (disk.exists(prefix + number + ENDING)) {
            number++;
        }
        return prefix + number + ENDING;
    }

    /** Returns the offset after the last record that a file may contain. */
    public static long endOf(String path) {
        Matcher name = END.matcher(path);
        return name.find() ? Long.parseLong(name.group(1)) : UNKNOWN_END;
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
