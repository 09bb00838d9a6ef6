package io.splashdam.app.secure;

import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.setting.Secret;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Creates the content of the configuration files for a secured broker and its clients. */
final class SettingsText {
    static final String ADMIN = "admin";
    static final String NODE_USER = "splashdam-node";

    private static final String MECHANISM = "SCRAM-SHA-256";
    private static final int PASSWORD_BYTES = 16;

    private SettingsText() {}

    /** Returns a password with 128 random bits that needs no quoting anywhere. */
    static String randomPassword() {
        byte[] bytes = new byte[PASSWORD_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static String broker(String nodePassword) {
        return """
                # Written by splashdam secure. The broker reads this file at each start; all other settings take precedence.
                security.required=true
                ssl.keystore.type=PEM
                ssl.keystore.location=node.pem
                ssl.truststore.type=PEM
                ssl.truststore.location=ca.pem
                sasl.enabled.mechanisms=SCRAM-SHA-256,SCRAM-SHA-512,PLAIN
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:%1$s;User:%2$s

                # The nodes of a cluster log in to each other as this user. Its password must be the same on all of them.
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \\
                  username="%2$s" password="%3$s" \\
                  user_%2$s="%3$s";
                """.formatted(ADMIN, NODE_USER, nodePassword);
    }

    /**
     * Returns the settings of a Java client.
     *
     * @param connection the address, the protocol and the trusted certificates
     */
    static String client(Map<String, String> connection, String user, String password) {
        Map<String, String> all = new TreeMap<>(Map.of("sasl.mechanism", MECHANISM));
        all.putAll(connection);
        all.put("sasl.jaas.config", new NodeLogin(MECHANISM, user, new Secret(password)).jaasEntry());
        var text = new StringBuilder(
                "# Settings for Java clients, Kafka's tools and splashdam --command-config. They contain a password.\n");
        all.forEach((key, value) ->
                text.append(key).append('=').append(escaped(value.strip())).append('\n'));
        return text.toString();
    }

    /** Writes only ASCII, because Kafka's tools read ISO 8859-1 and Splashdam's commands read UTF-8. */
    private static String escaped(String value) {
        return value.chars()
                .mapToObj(next -> switch (next) {
                    case '\\' -> "\\\\";
                    case '\n' -> "\\n\\\n  ";
                    default -> next < ' ' || next > '~' ? "\\u%04x".formatted(next) : Character.toString(next);
                })
                .collect(Collectors.joining());
    }

    static String kcat(String bootstrap, Path authority, String password) {
        return """
                # Settings for kcat -F and other programs that use librdkafka. They contain a password.
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                ssl.ca.location=%s
                sasl.mechanism=%s
                sasl.username=%s
                sasl.password=%s
                """.formatted(bootstrap, authority.toAbsolutePath().normalize(), MECHANISM, ADMIN, password);
    }
}
