package io.splashdam.broker.storage;

import io.splashdam.broker.failure.ShownAddress;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes paths that were meant as a URL. {@code Path.of("s3://b/x")} is {@code s3:/b/x}, which must never become a directory. */
public final class Schemes {
    private static final String S3 = "s3";

    /** A single letter is a drive of Windows. */
    private static final Pattern URL = Pattern.compile("([a-zA-Z][a-zA-Z0-9+.-]+):(?:/+(.*))?", Pattern.DOTALL);

    /** Matches a URL that has been resolved against a directory. */
    private static final Pattern RESOLVED_URL = Pattern.compile(".*/(s3[an]?|gs|abfss?|hdfs|https?):/(.*)");

    private Schemes() {}

    /** Does the same as {@link Path#of}, but also accepts a URL on Windows. Such a path is only a name for {@link Location#of(Path)}. */
    public static Path path(String text) {
        return path(text, FileSystems.getDefault());
    }

    /** Like {@link #path(String)}, for another file system. */
    public static Path path(String text, FileSystem disk) {
        try {
            return disk.getPath(text);
        } catch (InvalidPathException e) {
            if (!URL.matcher(text).matches()) {
                throw e;
            }
            // Windows forbids the colon. Each Java has the file system of its own classes, whose paths are like those
            // of Unix.
            return FileSystems.getFileSystem(URI.create("jrt:/")).getPath(text);
        }
    }

    /** Does the same as {@link Location#of(Path)}, with the key of a setting at the beginning of a refusal. */
    public static Location locate(String key, Path path) {
        try {
            return locate(path);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(key + "=" + e.getMessage(), e);
        }
    }

    /** Implements {@link Location#of(Path)}. */
    static Location locate(Path path) {
        Matcher url = URL.matcher(path.toString());
        if (!url.matches()) {
            return new DiskLocation(expectNotResolved(path));
        }
        if (!url.group(1).equals(S3)) {
            throw new IllegalArgumentException(textOf(url) + ": the scheme " + url.group(1)
                    + " is not supported; expected a local path or s3://BUCKET/PREFIX");
        }
        if (url.group(2) == null) {
            throw new IllegalArgumentException("s3:// names no bucket; expected s3://BUCKET/PREFIX");
        }
        String[] names = url.group(2).split("/", 2);
        if (url.group(2).matches("(?s)[^/]*[:@].*")) {
            throw new IllegalArgumentException(
                    "s3://…: the name of a bucket contains no login; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
        }
        return ServiceLoader.load(BucketLocation.Factory.class, Schemes.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        textOf(url) + " requires the dependency io.splashdam:splashdam-s3"))
                .locate(names[0], names.length == 1 ? "" : names[1]);
    }

    /**
     * Returns a path that has to be on a disk.
     *
     * @param what the setting or the purpose of the path, as the message names it
     * @throws IllegalArgumentException if the path has a scheme
     */
    public static Path expectDisk(String what, Path path) {
        Matcher url = URL.matcher(path.toString());
        if (url.matches()) {
            throw new IllegalArgumentException(what + " cannot be " + textOf(url) + ": the scheme " + url.group(1)
                    + " is not supported here; expected a local path");
        }
        return expectNotResolved(path);
    }

    private static Path expectNotResolved(Path path) {
        Matcher url = RESOLVED_URL.matcher(path.toString());
        if (url.matches()) {
            throw new IllegalArgumentException(path + " contains the URL " + textOf(url)
                    + "; do not resolve a URL against a directory, and do not make it absolute");
        }
        return path;
    }

    private static String textOf(Matcher url) {
        return ShownAddress.withoutSecrets(url.group(1) + "://" + (url.group(2) == null ? "" : url.group(2)));
    }
}
