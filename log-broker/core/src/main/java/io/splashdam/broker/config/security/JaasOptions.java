package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;

/** Reads the options of a JAAS entry. The login module only says which mechanism they belong to; it is never loaded. */
final class JaasOptions {
    private static final String PACKAGE = "org.apache.kafka.common.security.";
    private static final Pattern HEAD = Pattern.compile("(\\S+)\\s+(?i:required|requisite|sufficient|optional)");
    private static final Pattern OPTION = Pattern.compile(
            "\\G\\s+\"?([^\\s=\";]+)\"?\\s*=\\s*(?:\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*)'|([^\\s\"';]+))");

    private JaasOptions() {}

    /** Returns the name of Kafka's login module for a mechanism. */
    static String moduleOf(String mechanism) {
        return PACKAGE
                + switch (mechanism) {
                    case SaslConfig.PLAIN -> "plain.PlainLoginModule";
                    case SaslConfig.OAUTHBEARER -> "oauthbearer.OAuthBearerLoginModule";
                    default -> "scram.ScramLoginModule";
                };
    }

    /** Returns the options for the mechanism of a scope, from {@code sasl.jaas.config} or the JAAS file of the JVM. */
    static Map<String, String> of(ListenerScope scope) {
        String text = scope.text(AuthenticationSettings.JAAS);
        if (text.isEmpty()) {
            return ofFile(scope);
        }
        Matcher head = HEAD.matcher(text);
        if (!head.lookingAt()
                || SaslConfig.SUPPORTED.stream().map(JaasOptions::moduleOf).noneMatch(head.group(1)::equals)) {
            throw scope.invalid(
                    AuthenticationSettings.JAAS,
                    "only Kafka's own login modules are supported; begin with " + moduleOf(scope.mechanism())
                            + " required");
        }
        Map<String, String> options = new HashMap<>();
        int end = head.end();
        for (Matcher option = OPTION.matcher(text).region(end, text.length()); option.find(); end = option.end()) {
            options.put(
                    option.group(1),
                    option.group(2) != null
                            ? option.group(2).replaceAll("\\\\(.)", "$1")
                            : Objects.requireNonNullElse(option.group(3), option.group(4)));
        }
        if (!text.substring(end).strip().equals(";")) {
            throw scope.invalid(
                    AuthenticationSettings.JAAS,
                    "expected one login module with options such as name=\"value\", and a final semicolon");
        }
        return options;
    }

    private static Map<String, String> ofFile(ListenerScope scope) {
        Map<String, String> options = new HashMap<>();
        for (AppConfigurationEntry entry : entries(scope.listener().toLowerCase(Locale.ROOT))) {
            if (entry.getLoginModuleName().equals(moduleOf(scope.mechanism()))) {
                entry.getOptions().forEach((name, value) -> options.putIfAbsent(name, String.valueOf(value)));
            }
        }
        return options;
    }

    private static List<AppConfigurationEntry> entries(String listener) {
        String property = "java.security.auth.login.config";
        String file = System.getProperty(property);
        if (file == null) {
            return List.of();
        }
        try {
            return Stream.of(listener + ".KafkaServer", "KafkaServer")
                    .map(Configuration.getConfiguration()::getAppConfigurationEntry)
                    .filter(Objects::nonNull)
                    .findFirst()
                    .map(Arrays::asList)
                    .orElse(List.of());
        } catch (SecurityException e) {
            // The message of the parser may quote a password.
            throw new ConfigException(property, file, "cannot be read as a JAAS file; check its path and its syntax");
        }
    }
}
