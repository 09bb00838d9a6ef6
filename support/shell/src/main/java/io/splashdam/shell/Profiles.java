package io.splashdam.shell;

import io.splashdam.broker.config.setting.PropertiesText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Named sets of client settings, which are stored in one properties file. A key consists of the profile's name, a dot,
 * and the name of a Kafka client setting. {@code bootstrap} stands for {@code bootstrap.servers}. Immutable.
 *
 * <pre>
 *   prod.bootstrap = k1.example:9092,k2.example:9092
 *   prod.security.protocol = SASL_SSL
 *   laptop.bootstrap = localhost:9092
 * </pre>
 */
final class Profiles {
    static final String FILE_VARIABLE = "SPLASHDAM_PROFILES";

    private final Path file;
    private final Map<String, Map<String, String>> settingsOf;

    private Profiles(Path file, Map<String, Map<String, String>> settingsOf) {
        this.file = file;
        this.settingsOf = settingsOf;
    }

    /**
     * Returns the path of the file if no flag sets it.
     *
     * @param environment the environment variables
     * @param home the user's home directory
     */
    static Path defaultFile(Map<String, String> environment, String home) {
        String named = environment.getOrDefault(FILE_VARIABLE, "");
        if (!named.isEmpty()) {
            return Path.of(named);
        }
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        Path folder = config.isEmpty() ? Path.of(home, ".config") : Path.of(config);
        return folder.resolve("splashdam").resolve("profiles.properties");
    }

    static Profiles read(Path file) {
        var loaded = new Properties();
        try {
            PropertiesText.load(Files.readString(file), loaded);
        } catch (NoSuchFileException e) {
            throw CommandFailure.notFound(
                    "no profiles: " + file + " does not exist", "write NAME.bootstrap=HOST:PORT there");
        } catch (IOException | IllegalArgumentException e) {
            throw CommandFailure.unreadable(file, e, "check that file");
        }
        return of(file, loaded);
    }

    private static Profiles of(Path file, Properties loaded) {
        var settingsOf = new TreeMap<String, Map<String, String>>();
        for (String key : new TreeSet<>(loaded.stringPropertyNames())) {
            int dot = key.indexOf('.');
            if (dot < 1 || dot == key.length() - 1) {
                throw CommandFailure.usage(
                        "'" + key + "' in " + file + " is not the name of a setting", "write NAME.SETTING=VALUE");
            }
            String setting = key.substring(dot + 1);
            settingsOf
                    .computeIfAbsent(key.substring(0, dot), name -> new LinkedHashMap<>())
                    .put(
                            setting.equals("bootstrap") ? "bootstrap.servers" : setting,
                            loaded.getProperty(key).strip());
        }
        return new Profiles(file, settingsOf);
    }

    Map<String, String> named(String name) {
        Map<String, String> settings = settingsOf.get(name);
        if (settings == null) {
            String known = settingsOf.isEmpty()
                    ? "the file has no profiles"
                    : "the file has " + String.join(", ", settingsOf.keySet());
            throw CommandFailure.notFound("no profile '" + name + "' in " + file, known);
        }
        return settings;
    }
}
