package io.splashdam.app.secure;

import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.controller.NewUsers;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.PrivateDirectory;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Reads and writes the files in {@code DIR/security}, which only the owner of the data directory may read. */
record SecurityFiles(Path directory) {
    static final String AUTHORITY = "ca.pem";
    static final String AUTHORITY_KEY = "ca-key.pem";
    static final String NODE = "node.pem";
    static final String BROKER =
            Path.of(SecurityDirectory.SETTINGS).getFileName().toString();
    static final String NEW_USERS = Path.of(NewUsers.FILE).getFileName().toString();
    static final String CLIENT = "client.properties";
    static final String KCAT = "kcat.conf";
    static final List<String> ALL = List.of(BROKER, AUTHORITY, AUTHORITY_KEY, NODE, CLIENT, KCAT);

    private static final boolean IS_POSIX =
            FileSystems.getDefault().supportedFileAttributeViews().contains("posix");

    static SecurityFiles of(Path data) {
        return new SecurityFiles(data.resolve(SecurityDirectory.NAME));
    }

    Path path(String name) {
        return directory.resolve(name);
    }

    boolean has(String name) {
        return Files.exists(path(name));
    }

    String read(String name) throws IOException {
        return Files.readString(path(name));
    }

    /** Replaces a file. It belongs to the owner of the data directory, also if root runs the command. */
    void write(String name, String text) throws IOException {
        Path data = Objects.requireNonNull(directory.toAbsolutePath().getParent());
        if (!Files.isDirectory(directory)) {
            PrivateDirectory.create(data);
            Files.createDirectories(directory);
            if (IS_POSIX) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
            }
            giveToOwnerOf(data, directory);
            new DiskLocation(data).force();
        }
        writePrivate(path(name), text);
        giveToOwnerOf(data, path(name));
    }

    /** A volume of a container may belong to root although another user runs both this command and the broker. */
    private static void giveToOwnerOf(Path data, Path file) throws IOException {
        var view = Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS);
        if (view.getOwner().getName().equals("root")) {
            view.setOwner(Files.getOwner(data));
        }
    }

    /** Keeps other users of this machine from reading the records and the credentials in the metadata. */
    void hideDataFromOthers() throws IOException {
        Path data = directory.resolveSibling(".");
        if (IS_POSIX && Files.getOwner(data).equals(Files.getOwner(directory))) {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(data));
            permissions.removeAll(PosixFilePermissions.fromString("------rwx"));
            Files.setPosixFilePermissions(data, permissions);
        }
    }

    /** Adds a user that the broker creates at its next start. */
    void addUser(String user, String password) throws IOException {
        write(NEW_USERS, (has(NEW_USERS) ? read(NEW_USERS) : "") + NewUsers.lines(user, password, new SecureRandom()));
    }

    /** Replaces a file atomically and durably by one with the mode 600. */
    static void writePrivate(Path file, String text) throws IOException {
        Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
        Path temporary = Files.createTempFile(parent, ".splashdam", null);
        try {
            Files.writeString(temporary, text, StandardOpenOption.SYNC, LinkOption.NOFOLLOW_LINKS);
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
            new DiskLocation(parent).force();
        } finally {
            Files.deleteIfExists(temporary);
        }
    }
}
