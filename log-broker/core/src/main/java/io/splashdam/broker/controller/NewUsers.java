package io.splashdam.broker.controller;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the file with the users that a broker creates at its next start. It is how a cluster gets its first
 * administrator. Each line takes effect once ({@link ImportedUsers}), even if the file is read-only or is copied again. A
 * password that is changed later, or a user who is deleted, therefore does not come back
 * (docs/internals/design/security.md).
 *
 * <pre>
 *  one line per credential:   MECHANISM ITERATIONS SALT HASH USER      (salt and hash in Base64)
 * </pre>
 */
public final class NewUsers {
    /** The path of the file, relative to the data directory. */
    public static final String FILE = SecurityDirectory.NAME + "/new-users";

    private static final Logger log = LoggerFactory.getLogger(NewUsers.class);
    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d+) (\\S+) (\\S+) (.+)");

    private record Line(String user, SaltedPassword password) {}

    private NewUsers() {}

    /** Returns the lines that set a user's password for all mechanisms. They are sufficient to log in. */
    public static String lines(String user, String password, SecureRandom random) {
        var text = new StringBuilder();
        Base64.Encoder base64 = Base64.getEncoder();
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            SaltedPassword salted = Passwords.salt(mechanism, password, random);
            text.append(String.join(
                            " ",
                            mechanism.name(),
                            String.valueOf(salted.iterations()),
                            base64.encodeToString(salted.salt()),
                            base64.encodeToString(salted.hash()),
                            user))
                    .append('\n');
        }
        return text.toString();
    }

    /**
     * Stores the users of the file that were not stored before, and deletes it if possible. Blocks. If it is interrupted by a
     * crash, the next start continues.
     *
     * @param joined the users that a new data directory has found in its cluster; empty if the directory is not new
     */
    public static void create(Disk disk, Controller controller, SecurityImage joined, AuditLog audit)
            throws IOException {
        List<Line> lines = read(disk);
        var imported = new ImportedUsers(disk);
        // The file of a node with a replaced disk is older than the changes in the cluster.
        boolean isOutdated = hasOtherPasswords(joined, lines);
        if (isOutdated) {
            log.info(EventLine.of("users.skipped")
                    .with("file", FILE)
                    .with("reason", "this node is new, and its cluster has other passwords already")
                    .toString());
        }
        for (Line line : lines) {
            if (!imported.contains(line.password())) {
                if (!isOutdated) {
                    store(line, controller, audit);
                }
                imported.add(line.password());
            }
        }
        deleteIfPossible(disk);
    }

    private static List<Line> read(Disk disk) throws IOException {
        // A disk opens each file for writing, which a read-only mount refuses.
        Path root = disk.root();
        ByteBuffer content =
                root == null ? LogFiles.read(disk, FILE) : ByteBuffer.wrap(Files.readAllBytes(root.resolve(FILE)));
        List<Line> lines = new ArrayList<>();
        for (String text :
                StandardCharsets.UTF_8.decode(content).toString().lines().toList()) {
            Matcher fields = LINE.matcher(text);
            SaltedPassword password = parse(fields);
            lines.add(new Line(fields.group(5), password));
        }
        return lines;
    }

    private static boolean hasOtherPasswords(SecurityImage image, List<Line> lines) {
        Set<String> salts = lines.stream()
                .map(line -> ImportedUsers.idOf(line.password().salt()))
                .collect(Collectors.toSet());
        return image.users().values().stream()
                .flatMap(ofUser -> ofUser.values().stream())
                .anyMatch(credential -> !salts.contains(ImportedUsers.idOf(credential.salt())));
    }

    private static void store(Line line, Controller controller, AuditLog audit) throws IOException {
        Controller.Outcome outcome = controller
                .security()
                .setCredential(line.user(), line.password())
                .join();
        if (!outcome.isDone()) {
            throw new IOException("the user " + line.user() + " of " + FILE + " cannot be created: " + outcome.message()
                    + "; remove that cause, or delete the file to start without its users");
        }
        audit.change(EventLine.of("user.imported")
                .with("user", line.user())
                .with("mechanism", line.password().mechanism().saslName()));
    }

    /** The file is sufficient to log in, so it should not remain. In a read-only directory it has no further effect. */
    private static void deleteIfPossible(Disk disk) {
        try {
            disk.delete(FILE);
            disk.forceDirectory(SecurityDirectory.NAME);
        } catch (IOException e) {
            log.debug("{} cannot be deleted", FILE, e);
        }
    }

    private static SaltedPassword parse(Matcher fields) throws IOException {
        try {
            if (fields.matches()) {
                return new SaltedPassword(
                        ScramMechanism.valueOf(fields.group(1)),
                        Base64.getDecoder().decode(fields.group(3)),
                        Base64.getDecoder().decode(fields.group(4)),
                        Integer.parseInt(fields.group(2)));
            }
        } catch (IllegalArgumentException e) {
            // The exception below does not quote the line, which is a secret.
        }
        throw new IOException(FILE + " is damaged: delete it, and repeat splashdam users --add with --data");
    }
}
