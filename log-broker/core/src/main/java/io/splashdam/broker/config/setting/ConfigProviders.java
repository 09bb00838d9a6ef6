package io.splashdam.broker.config.setting;

import io.splashdam.broker.failure.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces placeholders in settings, as Kafka's three config providers do (KIP-297, KIP-421). Not thread-safe.
 *
 * <pre>
 *  ${env:NAME}             an environment variable
 *  ${file:PATH:KEY}        a key of a properties file
 *  ${directory:DIR:FILE}   the content of a file, without its last line break
 * </pre>
 *
 * <p>These names need no declaration. {@code config.providers} can give the providers other names, and restrict them. The
 * settings in a client's request must never be passed to this class, because the client could then read any file.
 */
public final class ConfigProviders {
    static final String KEY = "config.providers";

    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}:]+):(?:([^}]*):)?([^}:]+)}");

    private enum Kind {
        ENV("EnvVarConfigProvider", "allowlist.pattern"),
        FILE("FileConfigProvider", "allowed.paths"),
        DIRECTORY("DirectoryConfigProvider", "allowed.paths");

        private final String className;
        private final String restriction;

        Kind(String simpleName, String restriction) {
            this.className = PACKAGE + simpleName;
            this.restriction = restriction;
        }
    }

    /** @param allowed the value of the parameter that restricts the provider, or null */
    private record Provider(Kind kind, @Nullable String allowed) {}

    private final Map<String, String> environment;
    private final Map<String, Provider> providers = new HashMap<>(Map.of(
            "env", new Provider(Kind.ENV, null),
            "file", new Provider(Kind.FILE, null),
            "directory", new Provider(Kind.DIRECTORY, null)));

    /** Creates the providers {@code env}, {@code file} and {@code directory}. */
    public ConfigProviders(Map<String, String> environment) {
        this.environment = environment;
    }

    /** Returns the settings without placeholders, and without the declarations of providers. Omits those that fail. */
    public static Map<String, String> resolveAll(
            Map<String, String> given, Map<String, String> environment, ConfigProblems problems) {
        var providers = new ConfigProviders(environment);
        for (String name : elements(given.getOrDefault(KEY, ""))) {
            problems.check(() -> providers.declare(name, given));
        }
        Map<String, String> resolved = new TreeMap<>();
        new TreeMap<>(given).forEach((key, value) -> {
            if (!isDeclaration(key)) {
                problems.check(() -> resolved.put(key, providers.resolveSetting(key, value)));
            }
        });
        return resolved;
    }

    private static List<String> elements(String list) {
        return Settings.elements(list.strip().replaceAll("\\s*,\\s*", ","));
    }

    public static boolean isDeclaration(String key) {
        return key.equals(KEY) || key.startsWith(KEY + ".");
    }

    private void declare(String name, Map<String, String> given) {
        String prefix = KEY + "." + name + ".";
        String className = given.get(prefix + "class");
        if (className == null) {
            throw new ConfigException(
                    KEY, name, "the provider has no class; set " + prefix + "class, or remove it from the list");
        }
        for (Kind kind : Kind.values()) {
            if (kind.className.equals(className.strip())) {
                providers.put(name, new Provider(kind, given.get(prefix + "param." + kind.restriction)));
                return;
            }
        }
        throw new ConfigException(
                prefix + "class",
                className,
                "plug-ins are not supported; use EnvVarConfigProvider, FileConfigProvider or DirectoryConfigProvider of "
                        + PACKAGE + "*");
    }

    private String resolveSetting(String key, String value) {
        try {
            return resolve(value);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(key, Secret.shown(key, value), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns a value without placeholders. Those of unknown providers remain, as in Kafka.
     *
     * @throws IllegalArgumentException if a variable, file or key is missing. The message contains no secret.
     */
    public String resolve(String value) {
        return PLACEHOLDER.matcher(value).replaceAll(found -> {
            Provider provider = providers.get(found.group(1));
            return Matcher.quoteReplacement(
                    provider == null ? found.group() : lookUp(provider, found.group(2), found.group(3)));
        });
    }

    private String lookUp(Provider provider, @Nullable String path, String key) {
        if (provider.kind() == Kind.ENV) {
            return variable(key, provider.allowed());
        }
        if (path == null) {
            throw new IllegalArgumentException(
                    "a placeholder is incomplete; write ${file:PATH:KEY} or ${directory:DIR:FILE}");
        }
        return provider.kind() == Kind.FILE
                ? property(Path.of(path), key, provider.allowed())
                : read(Path.of(path, key), provider.allowed()).replaceFirst("\\r?\\n\\z", "");
    }

    private String variable(String name, @Nullable String allowed) {
        try {
            if (allowed != null && !name.matches(allowed.strip())) {
                throw new IllegalArgumentException(
                        "the environment variable " + name + " does not match allowlist.pattern; add it there");
            }
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException("allowlist.pattern is not a regular expression; correct it", e);
        }
        String value = environment.get(name);
        if (value == null) {
            throw new IllegalArgumentException("the environment variable " + name + " is not set");
        }
        return value;
    }

    private static String property(Path file, String key, @Nullable String allowed) {
        var properties = new Properties();
        try {
            PropertiesText.load(read(file, allowed), properties);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("the file " + file + " has no key " + key + "; add it");
        }
        return value;
    }

    private static String read(Path file, @Nullable String allowed) {
        if (allowed != null && elements(allowed).stream().noneMatch(file.normalize()::startsWith)) {
            throw new IllegalArgumentException("the file " + file + " is not among allowed.paths; add it there");
        }
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw unreadable(file, e);
        }
    }

    private static IllegalArgumentException unreadable(Path file, IOException cause) {
        return new IllegalArgumentException(
                "the file " + file + " cannot be read (" + FailureText.of(cause) + "); check its path and permissions",
                cause);
    }
}
