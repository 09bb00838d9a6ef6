package io.splashdam.tests.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Finds, packs and unpacks the archives with the data that each release has written. */
final class ReleasedArchives {
    /** Has a directory for each release. */
    static final Path RELEASES = Path.of("src/test/resources/released");

    /** Matches the output of processes, a megabyte of random bytes, and the addresses and certificates of this run. */
    private static final Pattern LEFT_OUT =
            Pattern.compile("[^/]*\\.log|hosts|.*/reserve|.*/security/(.*\\.pem|client\\.properties|kcat\\.conf)");

    private ReleasedArchives() {}

    /** Returns the archive with this name of each release that has one. */
    static List<Path> named(String name) throws IOException {
        try (Stream<Path> releases = Files.list(RELEASES)) {
            return releases.map(release -> release.resolve(name))
                    .filter(Files::exists)
                    .sorted()
                    .toList();
        }
    }

    static byte[] pack(Path root) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes);
                Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.skip(1).sorted().toList()) {
                String name = root.relativize(path).toString();
                if (Files.isDirectory(path)) {
                    zip.putNextEntry(new ZipEntry(name + "/"));
                } else if (!LEFT_OUT.matcher(name).matches()) {
                    zip.putNextEntry(new ZipEntry(name));
                    Files.copy(path, zip);
                }
            }
        }
        return bytes.toByteArray();
    }

    static void unpack(Path archive, Path directory) throws IOException {
        System.out.printf("%s, logs in %s%n", archive, directory);
        try (var zip = new ZipInputStream(Files.newInputStream(archive))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path path = directory.resolve(entry.getName());
                if (entry.isDirectory()) {
                    Files.createDirectory(path);
                } else {
                    Files.copy(zip, path);
                }
            }
        }
    }
}
