package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.Location;
import io.splashdam.connect.internal.file.read.TextFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds the paths that the path and the glob of {@link DataFileOptions} select. Owned by one thread. */
public final class FileSelection {
    /** Spark and Hadoop write their files into a folder with this name, and delete it when the job has ended. */
    private static final String JOB_FOLDER = "_temporary";

    /** Matches the names of unfinished uploads (rsync, scp, WinSCP, browsers) and of the backup files of editors. */
    private static final Pattern UNFINISHED = Pattern.compile(
            "\\..*|.*~|.*\\.(tmp|temp|part|partial|filepart|crdownload|download|uploading|writing|swp|swx|lock)",
            Pattern.CASE_INSENSITIVE);

    /** @param paths the selected paths in any order. They need not be regular files */
    record Found(List<Location> paths, List<Location> jobFolders) {}

    private final DataFileOptions files;
    private final PathMatcher matcher;
    private final int maxDepth;
    private final boolean selectsUnderscores;
    private final LakeTables lakeTables;

    public FileSelection(DataFileOptions files) {
        String glob = Objects.requireNonNullElse(files.glob(), "*");
        this.files = files;
        this.lakeTables = new LakeTables(files.location());
        this.matcher = matcher(glob, files.path().getFileSystem());
        this.selectsUnderscores = glob.startsWith("_") || glob.contains("/_");
        this.maxDepth = glob.contains("**") ? Location.ANY_DEPTH : glob.split("/", -1).length;
    }

    public static void checkGlob(String glob) {
        try {
            var _ = matcher(glob, FileSystems.getDefault());
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "path has the invalid glob " + glob + ": " + e.getDescription() + "; expected a glob such as *.csv",
                    e);
        }
    }

    private static PathMatcher matcher(String glob, FileSystem names) {
        // As in a shell, two stars also match no directory at all. Java would require at least one.
        return names.getPathMatcher("glob:" + glob.replace("**/", "{**/,}"));
    }

    /** Fails if nothing is selected, unless a service can wait for the files of a glob or a directory. An inbox may be empty. */
    public void checkFirstStart() throws IOException {
        // A bucket has no empty folders.
        boolean isDirectory = files.location().isFolder() || files.isInBucket();
        boolean mayWait =
                files.folder() != null ? isDirectory : !files.isOnce() && (files.glob() != null || isDirectory);
        if (!mayWait && !hasFile()) {
            throw new IOException(describeNothing() + "; name files that can be read");
        }
    }

    private boolean hasFile() throws IOException {
        for (Location path : find().paths()) {
            if (path.isFile()) {
                return true;
            }
        }
        return false;
    }

    /** Says that nothing is selected. */
    String describeNothing() {
        if (files.isInBucket()) {
            return "no object matches " + files.pattern();
        }
        String where = files.path().isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath();
        if (files.glob() != null) {
            return "no file matches " + files.pattern() + where;
        }
        return Files.isDirectory(files.path())
                ? "there is no file directly in the directory " + files.path().toAbsolutePath()
                : "there is no file " + files.pattern() + where;
    }

    Found find() throws IOException {
        Location start = files.location();
        if (files.glob() == null && !start.isFolder()) {
            return new Found(List.of(start), List.of());
        }
        try {
            return findBelow(start);
        } catch (AccessDeniedException e) {
            throw new TextFile.Unreadable(e);
        }
    }

    private Found findBelow(Location start) throws IOException {
        List<Location> entries = new ArrayList<>(start.list(maxDepth, this::isEntered));
        boolean hasLinks =
                maxDepth == Location.ANY_DEPTH && entries.addAll(LinkedFolders.behind(entries, this::isEntered));
        List<Location> paths = new ArrayList<>();
        List<Location> jobFolders = new ArrayList<>();
        for (Location entry : entries) {
            if (entry.name().equals(JOB_FOLDER) && entry.isFolder()) {
                jobFolders.add(entry);
            } else if (!isIgnored(entry) && matches(Objects.requireNonNull(entry.relativeTo(start)))) {
                paths.add(entry);
            }
        }
        lakeTables.expectNone(entries, paths);
        return new Found(hasLinks ? LinkedFolders.distinct(paths) : paths, jobFolders);
    }

    private boolean isEntered(Location folder) {
        return !folder.name().equals(JOB_FOLDER) && !isIgnored(folder);
    }

    private boolean isIgnored(Location entry) {
        return UNFINISHED.matcher(entry.name()).matches() || isMetadata(entry.name()) || files.isInFolder(entry);
    }

    private boolean matches(String relative) {
        FileSystem names = files.path().getFileSystem();
        try {
            return matcher.matches(names.getPath(relative));
        } catch (InvalidPathException e) {
            // In a container without a locale, a path cannot have other characters than those of ASCII.
            return matcher.matches(names.getPath(relative.replaceAll("[^ -~]", "_")));
        }
    }

    /** Spark and pyarrow ignore names such as {@code _SUCCESS} and {@code _metadata}. A partition such as {@code _day=1} has data. */
    private boolean isMetadata(String name) {
        return name.startsWith("_") && !name.contains("=") && !selectsUnderscores;
    }
}
