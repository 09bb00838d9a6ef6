package io.splashdam.broker.config;

import io.splashdam.broker.config.security.AuthenticationSettings;
import io.splashdam.broker.config.security.SaslConfig;
import io.splashdam.broker.config.setting.ConfigProviders;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Defines how Kafka settings that this broker does not support are treated. Most are accepted without effect, because
 * they only tune the internals of Kafka. Settings that are relevant for security or durability are rejected, unless
 * their value disables the feature.
 */
final class KafkaKeys {
    private static final Set<String> NAMES = read("kafka-4.4-broker-keys.txt");

    /** Settings that were removed from Kafka in an earlier version. */
    private static final Set<String> REMOVED = read("kafka-removed-broker-keys.txt");

    /**
     * Settings that {@link Listeners} evaluates. They have an effect, although they are not defined in {@link
     * BrokerSettings}.
     */
    private static final Set<String> READ = Set.of(
            "control.plane.listener.name",
            "controller.listener.names",
            "inter.broker.listener.name",
            "listener.security.protocol.map",
            "process.roles",
            "security.inter.broker.protocol");

    private static final String REMOVE = "is not supported yet; remove it";

    private static final String QUOTAS = "was removed in Kafka 3; use splashdam quotas";
    private static final String ADDRESS = "was removed in Kafka 3; set the address in ";
    private static final String NO_PLUG_INS = "plug-ins are not supported; ";
    private static final String NO_SUCH_SETTING =
            "is not among the supported settings of docs/reference/configuration.md; correct its name, or remove it";

    /** The prefixes of settings of TLS and SASL that only tune Kafka. */
    private static final List<String> TUNING = List.of(
            "ssl.secure.random.implementation",
            "sasl.login.refresh.",
            "sasl.login.retry.",
            "sasl.oauthbearer.jwks.endpoint.retry.",
            "sasl.oauthbearer.scope.claim.name");

    /**
     * The rejected settings. The first matching rule applies. A pattern that ends with a dot matches all keys with this
     * prefix.
     */
    private static final List<Rule> REFUSED = List.of(
            new Rule(
                    "principal.builder.class",
                    builtIn("authenticator.DefaultKafkaPrincipalBuilder"),
                    NO_PLUG_INS + "use ssl.principal.mapping.rules"),
            new Rule(
                    "sasl.server.callback.handler.class",
                    builtIn(
                            "oauthbearer.OAuthBearerValidatorCallbackHandler",
                            "oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
                            "plain.internals.PlainServerCallbackHandler",
                            "scram.internals.ScramServerCallbackHandler"),
                    NO_PLUG_INS + "use SCRAM users or OAUTHBEARER"),
            new Rule(
                    "sasl.oauthbearer.jwt.validator.class",
                    builtIn("oauthbearer.DefaultJwtValidator", "oauthbearer.BrokerJwtValidator"),
                    NO_PLUG_INS + "remove it"),
            new Rule("sasl.oauthbearer.allow.", "false"::equals, "issuer and audience are always verified; remove it"),
            new Rule("sasl.kerberos.", String::isEmpty, SaslConfig.NO_GSSAPI),
            new Rule("sasl.", String::isEmpty, NO_SUCH_SETTING),
            new Rule(
                    "ssl.engine.factory.class",
                    builtIn("ssl.DefaultSslEngineFactory"),
                    NO_PLUG_INS + "remove it; changed certificates are reloaded anyway"),
            new Rule(
                    "ssl.protocol",
                    Set.of("", "TLS", "TLSv1.2", "TLSv1.3")::contains,
                    "remove it, and set ssl.enabled.protocols"),
            new Rule("ssl.keymanager.algorithm", Set.of("", "SunX509", "PKIX")::contains, NO_PLUG_INS + "remove it"),
            new Rule("ssl.trustmanager.algorithm", Set.of("", "SunX509", "PKIX")::contains, NO_PLUG_INS + "remove it"),
            new Rule("ssl.", String::isEmpty, NO_SUCH_SETTING),
            new Rule("security.providers", String::isEmpty, NO_PLUG_INS + "remove it"),
            new Rule(
                    "listener.name.",
                    value -> false,
                    "only settings of TLS and SASL can differ between listeners; write the names of listener and mechanism in lower case"),
            new Rule("delegation.token.secret.key", String::isEmpty, SaslConfig.NO_DELEGATION_TOKENS),
            new Rule("delegation.token.master.key", String::isEmpty, SaslConfig.NO_DELEGATION_TOKENS),
            new Rule("client.quota.callback.class", String::isEmpty, REMOVE),
            new Rule("quota.producer.default", value -> false, QUOTAS),
            new Rule("quota.consumer.default", value -> false, QUOTAS),
            new Rule("create.topic.policy.class.name", String::isEmpty, REMOVE),
            new Rule("alter.config.policy.class.name", String::isEmpty, REMOVE),
            new Rule(
                    "errors.deadletterqueue.auto.create.topics.enable",
                    "false"::equals,
                    GroupSettings.NO_DEAD_LETTERS + "; remove it"),
            new Rule(
                    "group.share.persister.class.name",
                    "org.apache.kafka.server.share.persister.DefaultStatePersister"::equals,
                    NO_PLUG_INS + "remove it"),
            new Rule("remote.log.storage.system.enable", "false"::equals, REMOVE),
            new Rule("remote.log.storage.", value -> false, REMOVE),
            new Rule("rsm.config.", value -> false, REMOVE),
            new Rule("rlmm.config.", value -> false, REMOVE),
            new Rule("host.name", String::isEmpty, ADDRESS + "listeners"),
            new Rule("port", String::isEmpty, ADDRESS + "listeners"),
            new Rule("advertised.host.name", String::isEmpty, ADDRESS + "advertised.listeners"),
            new Rule("advertised.port", String::isEmpty, ADDRESS + "advertised.listeners"));

    private record Rule(String pattern, Predicate<String> isAccepted, String remedy) {
        boolean matches(String key) {
            return pattern.endsWith(".") ? key.startsWith(pattern) : key.equals(pattern);
        }
    }

    /** The prefix of the settings of Confluent's distribution, which its files and container images contain. */
    private static final String CONFLUENT = "confluent.";

    private KafkaKeys() {}

    private static Predicate<String> builtIn(String... classes) {
        return value -> value.isEmpty()
                || Stream.of(classes).anyMatch(name -> value.equals("org.apache.kafka.common.security." + name));
    }

    /** Returns the names of all broker settings of Kafka, including those that are supported here. */
    static Set<String> names() {
        return NAMES;
    }

    /** Returns whether the key is a setting of Kafka, of an earlier version of Kafka, or of a plug-in. */
    static boolean isKnown(String key) {
        return NAMES.contains(key)
                || REMOVED.contains(key)
                || key.startsWith(CONFLUENT)
                || ConfigProviders.isDeclaration(key)
                || rule(key) != null;
    }

    /** Returns whether an accepted setting has no effect. */
    static boolean isWithoutEffect(String key) {
        return !READ.contains(key);
    }

    /** Returns a remedy if the setting is rejected, or null if it is accepted. */
    static @Nullable String refusal(String key, String value) {
        String plain = AuthenticationSettings.withoutPrefix(key);
        if (TUNING.stream().anyMatch(plain::startsWith)) {
            return null;
        }
        Rule rule = rule(
                plain.startsWith("ssl.") || plain.startsWith("sasl.") || plain.startsWith("principal.") ? plain : key);
        return rule == null || rule.isAccepted().test(value.strip()) ? null : rule.remedy();
    }

    /** Returns the rejected settings with their remedies, in the order of the rules. */
    static Map<String, String> refusals() {
        Map<String, String> refusals = new LinkedHashMap<>();
        REFUSED.forEach(rule -> refusals.put(rule.pattern(), rule.remedy()));
        return refusals;
    }

    private static @Nullable Rule rule(String key) {
        for (Rule rule : REFUSED) {
            if (rule.matches(key)) {
                return rule;
            }
        }
        return null;
    }

    private static Set<String> read(String resource) {
        try (InputStream in = KafkaKeys.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("Expected " + resource + " beside the class, but it is missing");
            }
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))
                    .lines()
                    .filter(line -> !line.startsWith("#") && !line.isBlank())
                    .collect(Collectors.toUnmodifiableSet());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
