package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records which lines of {@link NewUsers} a data directory has processed. The file has the salt of each line in Base64. A salt
 * is random and is no secret. Used by the thread that starts the broker.
 */
public final class ImportedUsers {
    /** The path of the file, relative to the data directory. */
    public static final String FILE = "imported-users";

    private final Disk disk;
    private final Set<String> salts = new TreeSet<>();

    ImportedUsers(Disk disk) throws IOException {
        this.disk = disk;
        StandardCharsets.UTF_8
                .decode(LogFiles.read(disk, FILE))
                .toString()
                .lines()
                .forEach(salts::add);
    }

    boolean contains(SaltedPassword password) {
        return salts.contains(idOf(password.salt()));
    }

    /** Adds a line durably. */
    void add(SaltedPassword password) throws IOException {
        salts.add(idOf(password.salt()));
        LogFiles.replace(disk, FILE, StandardCharsets.UTF_8.encode(String.join("\n", salts) + "\n"));
        disk.forceDirectory("");
    }

    static String idOf(byte[] salt) {
        return Base64.getEncoder().encodeToString(salt);
    }
}
