package io.splashdam.broker.controller;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.config.SecurityDirectory;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.observe.EventLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads and writes the file with the users that a broker creates at its next start. It is how a cluster gets its first
 * administrator. The broker deletes the file afterwards, so a user who is deleted later does not come back.
 *
 * <pre>
 *  one line per credential:   MECHANISM ITERATIONS SALT HASH USER      (salt and hash in Base64)
 * </pre>
 */
public final class NewUsers {
    /** The path of the file, relative to the data directory. */
    public static final String FILE = SecurityDirectory.NAME + "/new-users";

    private static final Pattern LINE = Pattern.compile("(\\S+) (\\d+) (\\S+) (\\S+) (.+)");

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

    /** Stores the users of the file, and deletes it. Blocks. If it is interrupted by a crash, the next start repeats it. */
    public static void create(Disk disk, Controller controller, AuditLog audit) throws IOException {
        for (String line : StandardCharsets.UTF_8
                .decode(LogFiles.read(disk, FILE))
                .toString()
                .lines()
                .toList()) {
            Matcher fields = LINE.matcher(line);
            SaltedPassword password = parse(fields);
            String user = fields.group(5);
            Controller.Outcome outcome =
                    controller.security().setCredential(user, password).join();
            if (!outcome.isDone()) {
                throw new IOException("the user " + user + " of " + FILE + " cannot be created: " + outcome.message()
                        + "; remove that cause, or delete the file to start without its users");
            }
            audit.change(EventLine.of("user.imported")
                    .with("user", user)
                    .with("mechanism", password.mechanism().saslName()));
        }
        disk.delete(FILE);
        disk.forceDirectory(SecurityDirectory.NAME);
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
