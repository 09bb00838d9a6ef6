package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.security.ListenerSecurity;
import io.splashdam.broker.config.security.PrincipalRules;
import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AuthenticationConfigTest {
    private static final String PLAIN_MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ssl.keystore.location=                                                     | requires a certificate
            ssl.enabled.protocols=TLSv1.1                                              | TLSv1.2 or TLSv1.3
            ssl.keystore.pasword=hunter2                                               | correct its name
            ssl.keystore.key=hunter2                                                   | remove one of them
            ssl.principal.mapping.rules=RULE:a                                         | expected a list
            ssl.principal.mapping.rules=RULE:(a)/$2/                                   | refers to a group
            listener.name.sasl_ssl.ssl.client.auth=required                            | every public authority
            listener.name.SASL_SSL.ssl.client.auth=required                            | lower case
            listener.name.sasl_ssl.plain.sasl.server.callback.handler.class=my.Handler | plug-ins
            principal.builder.class=my.Builder                                         | plug-ins
            sasl.enabled.mechanisms=GSSAPI                                             | use OAUTHBEARER
            delegation.token.secret.key=hunter2                                        | use OAUTHBEARER
            sasl.jaas.config=com.sun.security.auth.module.JndiLoginModule required hunter2; | own login modules
            sasl.enabled.mechanisms=PLAIN & listeners=SASL_PLAINTEXT://:1              | without encryption
            sasl.oauthbearer.jwks.endpoint.url=                                        | cannot verify tokens
            sasl.oauthbearer.expected.issuer=                                          | cannot verify tokens
            sasl.oauthbearer.expected.audience=                                        | cannot verify tokens
            sasl.oauthbearer.jwks.endpoint.url=http://issuer.example                   | expected an https
            sasl.oauthbearer.allow.unverified.issuer=true                              | always verified
            controller.quorum.voters=1@h:2                                             | controls the cluster
            controller.quorum.voters=1@h:2 & security.required=true                    | username and password
            """)
    void unsafeSettingIsRejectedWithoutItsSecret(String settings, String message) {
        assertThatThrownBy(() -> load(settings.split(" & ", -1)))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listener.name.sasl_ssl.plain.sasl.jaas.config",
                "sasl.oauthbearer.jwks.endpoint.url",
                "listener.name.sasl_ssl.ssl.client.auth",
                "security.required",
                "config.providers"
            })
    void requestsCannotChangeHowClientsAuthenticate(String key) {
        assertThatThrownBy(() -> load().alterDynamicSettings(
                                Map.of(), List.of(new ConfigChange(ConfigChange.Op.SET, key, "false"))))
                .isInstanceOf(ConfigException.class);
    }

    @Test
    void longestPrefixTakesPrecedenceAndSecretsAreNotPrinted() {
        BrokerConfig config = load(
                "connections.max.reauth.ms=1",
                "listener.name.sasl_ssl.connections.max.reauth.ms=2",
                "listener.name.sasl_ssl.plain.connections.max.reauth.ms=3",
                "ssl.client.auth=required",
                "ssl.key.password=hunter2",
                "listener.name.sasl_ssl.plain.sasl.jaas.config=" + PLAIN_MODULE
                        + " user_a=\"x\\\"; y\"\n user_b = hunter2 user_c='z' ;");
        ListenerSecurity listener = listenerOf(config);

        assertThat(listener.sasl().sessionMs()).isEqualTo(Map.of("PLAIN", 3L, "OAUTHBEARER", 2L));
        assertThat(listener.sasl().fixedUsers())
                .isEqualTo(Map.of("a", new Secret("x\"; y"), "b", new Secret("hunter2"), "c", new Secret("z")));
        assertThat(listener.tls().clientCertificate()).isEqualTo(TlsConfig.ClientCertificate.NONE);
        assertThat(listener + " " + config.describe()).doesNotContain("hunter2");
    }

    @Test
    void jaasFileOfTheJvmDefinesUsers(@TempDir Path directory) throws IOException {
        String property = "java.security.auth.login.config";
        System.setProperty(
                property,
                Files.writeString(directory.resolve("jaas.conf"), "KafkaServer { " + PLAIN_MODULE + " user_a=x; };")
                        .toString());
        try {
            Configuration.setConfiguration(null);
            assertThat(listenerOf(load()).sasl().fixedUsers()).isEqualTo(Map.of("a", new Secret("x")));
        } finally {
            System.clearProperty(property);
            Configuration.setConfiguration(null);
        }
    }

    @Test
    void firstMatchingRuleYieldsTheUser() {
        PrincipalRules rules = listenerOf(
                        load(
                                "ssl.principal.mapping.rules=RULE:^CN=(.*?),OU=a\\/b$/$1/U, RULE:^CN=(.*?),OU=(.*?)$/$1@$2/L,DEFAULT"))
                .principalRules();

        assertThat(Stream.of("CN=Al,OU=a/b", "CN=Al,OU=X", "O=$1").map(rules::userOf))
                .containsExactly("AL", "al@x", "O=$1");
    }

    @Test
    void requiredSecurityLeavesNoListenerOpen() {
        AuthenticationConfig config = load(
                        "security.required=true",
                        "listeners=PLAINTEXT://h:1,SSL://h:3,SASL_PLAINTEXT://h:4",
                        "controller.quorum.voters=1@h:2",
                        "listener.security.protocol.map=CONTROLLER:PLAINTEXT",
                        "ssl.truststore.location=t",
                        "sasl.jaas.config=" + PLAIN_MODULE + " username=a password=b;")
                .authentication();

        assertThat(List.of("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "CONTROLLER", "OPENED_LATER"))
                .allMatch(config::requiresLogin)
                .allMatch(name -> config.protocol(name).hasTls());
    }

    @Test
    void settingsThatProtectNothingCauseAWarning() {
        assertThat(load("listener.name.typo.ssl.client.auth=required").warnings())
                .anyMatch(line -> line.contains("protect nothing: listener.name.typo"));
        assertThat(load("listeners=PLAINTEXT://h:1").warnings())
                .anyMatch(line -> line.contains("ssl.keystore.location"));
    }

    @Test
    void clientCertificatesThatASaslListenerDoesNotAskForCauseAWarning() {
        String own = "listener.name.sasl_ssl.ssl.client.auth";

        assertThat(load("ssl.client.auth=required").warnings()).anyMatch(line -> line.contains(own));
        assertThat(load("ssl.client.auth=required", own + "=none").warnings()).noneMatch(line -> line.contains(own));
    }

    private static ListenerSecurity listenerOf(BrokerConfig config) {
        return config.authentication()
                .listener(config.network().listeners().get(0).bind());
    }

    private static BrokerConfig load(String... settings) {
        var sources = new BrokerConfigSources()
                .set("listeners=SASL_SSL://h:1")
                .set("ssl.keystore.location=k")
                .set("sasl.enabled.mechanisms=PLAIN,OAUTHBEARER")
                .set("sasl.oauthbearer.jwks.endpoint.url=https://issuer.example")
                .set("sasl.oauthbearer.expected.issuer=i")
                .set("sasl.oauthbearer.expected.audience=a");
        Stream.of(settings).forEach(sources::set);
        return sources.load();
    }
}
