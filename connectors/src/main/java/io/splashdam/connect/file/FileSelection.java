package io.splashdam.connect.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds the paths that the path and the glob of {@link DataFiles} select. Immutable. */
final class FileSelection {
    private static final Pattern WILDCARD = Pattern.compile("[*?\\[{]");
    private static final int ANY_DEPTH = Integer.MAX_VALUE;

    /** Spark and Hadoop write their files into a folder with this name, and delete it when the job has ended. */
    private static final String JOB_FOLDER = "_temporary";

    /** Matches the names of unfinished uploads (rsync, scp, WinSCP, browsers) and of the backup files of editors. */
    private static final Pattern UNFINISHED = Pattern.compile(
            "\\..*|.*~|.*\\.(tmp|temp|part|partial|filepart|crdownload|download|uploading|writing|swp|swx|lock)",
            Pattern.CASE_INSENSITIVE);

    /** @param paths the selected paths in any order. They need not be regular files */
    record Found(List<Path> paths, List<Path> jobFolders) {}

    private final DataFiles files;
    private final PathMatcher matcher;
    private final int maxDepth;
    private final boolean selectsUnderscores;

    FileSelection(DataFiles files) {
        String glob = Objects.requireNonNullElse(files.glob(), "*");
        this.files = files;
        this.matcher = matcher(glob);
        this.selectsUnderscores = glob.startsWith("_") || glob.contains("/_");
        this.maxDepth = glob.contains("**") ? ANY_DEPTH : glob.split("/", -1).length;
    }

    /** Returns the index of the first name that has a wildcard, or -1 if there is none. */
    static int globStart(String pattern) {
        Matcher wildcard = WILDCARD.matcher(pattern);
        if (!wildcard.find()) {
            return -1;
        }
        return pattern.replace(File.separatorChar, '/').lastIndexOf('/', wildcard.start()) + 1;
    }

    static void checkGlob(String glob) {
        try {
            var unused = matcher(glob);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "path has the invalid glob " + glob + ": " + e.getDescription() + "; expected a glob such as *.csv",
                    e);
        }
    }

    private static PathMatcher matcher(String glob) {
        // As in a shell, two stars also match no directory at all. Java would require at least one.
        return FileSystems.getDefault().getPathMatcher("glob:" + glob.replace("**/", "{**/,}"));
    }

    /** Fails if nothing is selected, unless a service can wait for the files of a glob or a directory. An inbox may be empty. */
    void checkFirstStart() throws IOException {
        boolean isDirectory = Files.isDirectory(files.path());
        boolean mayWait =
                files.folder() != null ? isDirectory : !files.isOnce() && (files.glob() != null || isDirectory);
        if (!mayWait && find().paths().stream().noneMatch(Files::isRegularFile)) {
            throw new IOException(describeNothing() + "; name files that can be read");
        }
    }

    /** Says that nothing is selected. */
    String describeNothing() {
        String where = files.path().isAbsolute() ? "" : " in " + Path.of("").toAbsolutePath();
        if (files.glob() != null) {
            return "no file matches " + files.pattern() + where;
        }
        return Files.isDirectory(files.path())
                ? "there is no file directly in the directory " + files.path().toAbsolutePath()
                : "there is no file " + files.pattern() + where;
    }

    Found find() throws IOException {
        if (files.glob() == null && !Files.isDirectory(files.path())) {
            return new Found(List.of(files.path()), List.of());
        }
        Found found = new Found(new ArrayList<>(), new ArrayList<>());
        collect(files.path(), Path.of(""), 1, found);
        return found;
    }

    private void collect(Path directory, Path relative, int depth, Found found) throws IOException {
        for (Path path : entries(directory)) {
            String name = String.valueOf(path.getFileName());
            if (name.equals(JOB_FOLDER) && Files.isDirectory(path)) {
                found.jobFolders().add(path);
                continue;
            }
            if (UNFINISHED.matcher(name).matches() || isMetadata(name) || files.isInFolder(path)) {
                continue;
            }
            if (matcher.matches(relative.resolve(name))) {
                found.paths().add(path);
            }
            if (depth < maxDepth && isSearched(path)) {
                collect(path, relative.resolve(name), depth + 1, found);
            }
        }
    }

    /** Spark and pyarrow ignore names such as {@code _SUCCESS} and {@code _delta_log}. A partition such as {@code _day=1} has data. */
    private boolean isMetadata(String name) {
        return name.startsWith("_") && !name.contains("=") && !selectsUnderscores;
    }

    /** A search of any depth does not follow links to directories, because they can form a cycle. */
    private boolean isSearched(Path path) {
        return maxDepth == ANY_DEPTH ? Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) : Files.isDirectory(path);
    }

    private static List<Path> entries(Path directory) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> paths = Files.newDirectoryStream(directory)) {
            paths.forEach(entries::add);
        } catch (NoSuchFileException | NotDirectoryException e) {
            return List.of();
        } catch (AccessDeniedException e) {
            throw new TextFile.Unreadable(directory, e);
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }
}
