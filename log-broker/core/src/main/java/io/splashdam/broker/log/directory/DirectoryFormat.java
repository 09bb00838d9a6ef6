package io.splashdam.broker.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.record.CheckedText;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Checks {@code format.version}, which covers all files of a data directory, including {@code quorum/}. */
public final class DirectoryFormat {
    public static final String KEY = "format.version";

    /** A node that is only a controller does not have the first file, and a single node does not have the others. */
    private static final List<String> FILES =
            List.of(DirectoryIdentity.FILE, "quorum/node.properties", "quorum/node.properties.copy");

    private static final Pattern VERSION = Pattern.compile("(?m)(?<=^" + Pattern.quote(KEY) + "=)[0-9]+$");

    private DirectoryFormat() {}

    /** Fails if the directory has a format that this release does not read. Must be called before anything is repaired or written. */
    public static void check(Disk disk) throws IOException {
        for (String path : FILES) {
            Matcher version = VERSION.matcher(UTF_8.decode(LogFiles.read(disk, path)));
            if (version.find()) {
                String found = version.group();
                // If the checksum is that of a readable version, the number is merely damaged. Any other mismatch may
                // be part of the other format.
                FormatVersion format = FormatVersion.DATA_DIRECTORY;
                boolean isDamaged = IntStream.rangeClosed(format.oldest(), format.current())
                        .mapToObj(readable -> version.replaceFirst(String.valueOf(readable)))
                        .anyMatch(text -> CheckedText.decode(UTF_8.encode(text)) != null);
                if (!isDamaged) {
                    check(disk, found);
                }
            }
        }
    }

    static void check(Disk disk, String found) throws DirectoryUnusableException {
        FormatVersion.DATA_DIRECTORY.check("data=" + disk, found, DirectoryUnusableException::new);
    }
}
