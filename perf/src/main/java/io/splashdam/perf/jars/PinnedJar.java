package io.splashdam.perf.jars;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Identifies a jar by its content.
 *
 * @param path its path in a Maven repository
 * @param sha256 its checksum in lower-case hexadecimal digits
 */
public record PinnedJar(String path, long bytes, String sha256) {

    String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Returns whether the file exists and has the content of this jar. */
    boolean matches(Path file) throws IOException {
        if (!Files.isRegularFile(file) || Files.size(file) != bytes) {
            return false;
        }
        try (var in = new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest()).equals(sha256);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected Java to provide SHA-256, but it does not", e);
        }
    }
}
