package io.splashdam.broker.migration;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Raises the format of a data directory from 2 to 3. */
public final class DirectoryMigration {
    private static final Logger log = LoggerFactory.getLogger(DirectoryMigration.class);
    private static final Pattern FORMAT_2 = Pattern.compile("(?m)^format\\.version=2$");

    private DirectoryMigration() {}

    /**
     * Raises the version in a file that holds it. The file is replaced atomically, so the next start repeats an
     * interrupted call. A missing or damaged file is left to the caller.
     *
     * <p>The caller must hold the lock for the file, must have checked that the directory belongs to this node, and
     * must not have written any other data yet.
     */
    public static void raise(Disk disk, String path) throws IOException {
        String lines = CheckedText.decode(LogFiles.read(disk, path));
        if (lines == null || !FORMAT_2.matcher(lines).find()) {
            return;
        }
        LogFiles.replace(disk, path, CheckedText.encode(FORMAT_2.matcher(lines).replaceFirst("format.version=3")));
        disk.forceDirectory(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
        log.info(EventLine.of("directory.migrated")
                .with("file", path)
                .with("from", 2)
                .with("to", 3)
                .toString());
    }
}
