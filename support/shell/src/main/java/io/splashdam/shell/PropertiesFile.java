package io.splashdam.shell;

import io.splashdam.broker.config.setting.PropertiesText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Reads properties files in UTF-8. */
public final class PropertiesFile {
    private PropertiesFile() {}

    /** Returns a map that may be changed, or throws a {@link CommandFailure} with the remedy. */
    public static Map<String, String> read(Path file, String remedy) {
        var loaded = new Properties();
        try {
            PropertiesText.load(Files.readString(file), loaded);
        } catch (IOException | IllegalArgumentException e) {
            throw CommandFailure.unreadable(file, e, remedy);
        }
        Map<String, String> settings = new TreeMap<>();
        loaded.forEach((key, value) -> settings.put((String) key, (String) value));
        return settings;
    }
}
