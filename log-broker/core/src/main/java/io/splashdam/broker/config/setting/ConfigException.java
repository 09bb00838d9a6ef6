package io.splashdam.broker.config.setting;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Thrown if settings are invalid. The message has one line per setting, with its key, value, source and a remedy.
 *
 * <p>This is an exception because configuration records validate their values in their constructors.
 */
public final class ConfigException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String key;
    private final String value;
    private final String remedy;

    /** The errors of further settings, if there is more than one. */
    private final List<ConfigException> others;

    /**
     * Creates an exception for one setting.
     *
     * @param value the invalid value, which must not be a secret
     * @param remedy says what is expected or how to solve the problem
     */
    public ConfigException(String key, String value, String remedy) {
        this(key, value, "", remedy);
    }

    private ConfigException(String key, String value, String origin, String remedy) {
        super(key + "=" + value + origin + ": " + remedy);
        this.key = key;
        this.value = value;
        this.remedy = remedy;
        this.others = List.of();
    }

    private ConfigException(ConfigException first, List<ConfigException> others) {
        super(Stream.concat(Stream.of(first), others.stream())
                .map(ConfigException::getMessage)
                .collect(Collectors.joining("\n")));
        this.key = first.key;
        this.value = first.value;
        this.remedy = first.remedy;
        this.others = others;
    }

    /** Returns one exception for all problems. There must be at least one. */
    static ConfigException of(List<ConfigException> problems) {
        return problems.size() == 1
                ? problems.get(0)
                : new ConfigException(problems.get(0), List.copyOf(problems.subList(1, problems.size())));
    }

    /** Returns a copy whose message contains the source of the value, such as {@code --set} or the name of a file. */
    ConfigException from(String origin) {
        return origin.isEmpty() ? this : new ConfigException(key, value, " (from " + origin + ")", remedy);
    }

    /** Returns one line per invalid setting, with its key, value, source and a remedy. */
    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }

    /** Returns the number of invalid settings. */
    public int count() {
        return 1 + others.size();
    }

    /** Returns the key of the first invalid setting. */
    public String key() {
        return key;
    }
}
