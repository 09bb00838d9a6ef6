package io.splashdam.pipeline.internal.plugin;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Collects the secrets in settings, and removes them from texts, because plugins quote settings in errors. Thread-safe. */
public final class Secrets {
    private static final String HIDDEN = "[hidden]";
    private static final int MAX_SECRETS = 1_000;

    private static final Pattern SECRET_KEY = Pattern.compile(
            "(?i).*(password|passphrase|pwd|secret|token|credentials?|(api|access|secret|private|account|keystore)[._-]?key|user\\.info|jaas\\.config)");

    /** A password in a URL, a connection string or a JAAS entry. */
    private static final Pattern INSIDE = Pattern.compile(
            "(?i)://[^/:@\\s]*:([^/\\s]+)@|(?:password|pwd|secret|token|(?:api|access|account)_?key) *= *(?:\"([^\"]+)\"|'([^']+)'|([^\"'&;\\s]+))");

    private final Set<String> values = new LinkedHashSet<>();

    /** Remembers the secrets in these settings. */
    public synchronized Secrets add(Map<String, String> settings) {
        settings.forEach((key, value) -> {
            if (value != null && SECRET_KEY.matcher(key).matches()) {
                add(value);
            }
            INSIDE.matcher(String.valueOf(value))
                    .results()
                    .flatMap(found ->
                            IntStream.rangeClosed(1, found.groupCount()).mapToObj(found::group))
                    .filter(Objects::nonNull)
                    .forEach(this::add);
        });
        return this;
    }

    /** Remembers one secret. */
    public synchronized void add(String value) {
        if (!value.matches("\\s*|true|false|\\$\\{.*}")) {
            values.remove(value);
            values.add(value);
            if (values.size() > MAX_SECRETS) {
                values.remove(values.iterator().next());
            }
        }
    }

    /** Returns the stack trace without secrets. They cannot be recognized any more after it has been shortened. */
    public String hide(Throwable failure) {
        return hide(PluginErrors.trace(failure));
    }

    /** Replaces each secret that is not part of a longer word. */
    public synchronized String hide(String text) {
        String hidden = text;
        for (String value : values.stream()
                .filter(text::contains)
                .sorted(Comparator.comparing(String::length).reversed())
                .toList()) {
            hidden = hidden.replaceAll("(?<!\\p{Alnum})" + Pattern.quote(value) + "(?!\\p{Alnum})", HIDDEN);
        }
        return hidden;
    }
}
