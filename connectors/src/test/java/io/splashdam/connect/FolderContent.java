package io.splashdam.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a directory as a glob of DuckDB does, which also matches in hidden folders. */
public final class FolderContent {
    private FolderContent() {}

    /** Returns the texts of the files whose relative paths match a pattern, by these paths. */
    public static Map<String, String> files(Path directory, String pattern) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                String name = directory
                        .relativize(path)
                        .toString()
                        .replace(path.getFileSystem().getSeparator(), "/");
                if (name.matches(pattern)) {
                    files.put(name, Files.readString(path));
                }
            }
        }
        return files;
    }

    /** Returns the sorted lines of the files with an extension. */
    public static List<String> lines(Path directory, String extension) throws IOException {
        List<String> lines = new ArrayList<>();
        files(directory, ".*\\." + extension)
                .values()
                .forEach(text -> lines.addAll(text.lines().toList()));
        lines.sort(null);
        return lines;
    }
}
