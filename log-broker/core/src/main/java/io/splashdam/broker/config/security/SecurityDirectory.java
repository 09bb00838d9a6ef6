package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.failure.FailureText;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

/**
 * Reads the settings that {@code splashdam secure} has stored in a data directory (docs/internals/design/security.md).
 */
public final class SecurityDirectory {
    /** The name of the directory within the data directory. */
    public static final String NAME = "security";

    /** The file with the settings, relative to the data directory. */
    public static final String SETTINGS = NAME + "/broker.properties";

    private static final String SUPER_USERS = "super.users";

    private SecurityDirectory() {}

    /**
     * Returns the given settings together with those of a data directory. The given ones take precedence, except that
     * both lists of super users apply: the nodes of a cluster must remain among them.
     *
     * @throws ConfigException if the directory is secured, but its settings cannot be read
     */
    public static Map<String, String> addTo(Map<String, String> given, Path data) {
        Path file = data.resolve(SETTINGS).toAbsolutePath();
        // A file that this user may not see must not be mistaken for a missing one.
        if (!Files.exists(data.resolve(NAME), LinkOption.NOFOLLOW_LINKS)
                || (Files.isDirectory(data.resolve(NAME)) && Files.notExists(file, LinkOption.NOFOLLOW_LINKS))) {
            return given;
        }
        Properties stored = read(file);
        Map<String, String> all = new HashMap<>();
        for (String key : stored.stringPropertyNames()) {
            String value = stored.getProperty(key).strip();
            all.put(
                    key,
                    key.endsWith("store.location") && !value.isEmpty() && !value.startsWith("${")
                            ? file.resolveSibling(value).toString()
                            : value);
        }
        given.forEach((key, value) ->
                all.merge(key, value, (own, other) -> key.equals(SUPER_USERS) ? own + ";" + other : other));
        return all;
    }

    private static Properties read(Path file) {
        try (Reader reader = Files.newBufferedReader(file)) {
            var stored = new Properties();
            stored.load(reader);
            return stored;
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(
                    NAME,
                    file.toString(),
                    "cannot be read (" + FailureText.of(e) + "); make the broker's user the owner of its directory");
        }
    }
}
