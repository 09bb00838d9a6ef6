package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.security.TlsConfig;
import io.splashdam.broker.config.setting.ConfigProviders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigProvidersTest {
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";

    @TempDir
    Path secrets;

    @BeforeEach
    void writeSecrets() throws IOException {
        Files.writeString(secrets.resolve("store"), "hunter2\n");
        Files.writeString(secrets.resolve("key"), "a$1\\b");
        Files.writeString(secrets.resolve("all.properties"), "password=hunter2\nrack=north");
    }

    @ParameterizedTest
    @CsvSource({
        "a ${env:PASSWORD} b ${env:PASSWORD}, a hunter2 b hunter2",
        "${file:DIR/all.properties:password}, hunter2",
        "${directory:DIR:store}, hunter2",
        "${directory:DIR:key}, a$1\\b",
        "${env:NESTED}, ${env:PASSWORD}",
        "${vault:path:key} ${plain}, ${vault:path:key} ${plain}"
    })
    void placeholdersOfKnownProvidersAreReplacedOnce(String value, String expected) {
        var providers = new ConfigProviders(Map.of("PASSWORD", "hunter2", "NESTED", "${env:PASSWORD}"));

        assertThat(providers.resolve(value.replace("DIR", secrets.toString()))).isEqualTo(expected);
    }

    @Test
    void brokerAcceptsKafkasDeclarations() {
        BrokerConfig config = BrokerConfig.of(declared("broker.rack", "${own:DIR/all.properties:rack}"));

        assertThat(config.rack()).isEqualTo("north");
        assertThat(config.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "${env:SPLASHDAM_NOT_SET}, the environment variable SPLASHDAM_NOT_SET is not set",
        "${variables:PATH}, does not match allowlist.pattern",
        "${directory:DIR:missing}, missing cannot be read",
        "${own:DIR/all.properties:other}, has no key other",
        "${own:DIR/../outside.properties:rack}, is not among allowed.paths",
        "${file:password}, write ${file:PATH:KEY}"
    })
    void failureNamesTheSettingWithoutItsSecret(String placeholder, String message) {
        assertThatThrownBy(() -> BrokerConfig.of(declared("ssl.key.password", "hunter2" + placeholder)))
                .hasMessageStartingWith("ssl.key.password=[hidden]")
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void otherProvidersAreRejected() {
        assertThatThrownBy(() -> BrokerConfig.of(declared("config.providers.own.class", "com.example.Vault")))
                .hasMessageContaining("plug-ins are not supported");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "The paths are those of a container.")
    void variablesOfKafkasImageNameTheFilesOfStoresAndPasswords() {
        BrokerConfig config = new BrokerConfigSources()
                .environment(Map.of(
                        "KAFKA_LISTENERS", "SSL://localhost:9093",
                        "KAFKA_SSL_KEYSTORE_FILENAME", "kafka01.keystore.jks",
                        "KAFKA_SSL_KEYSTORE_CREDENTIALS", secrets + "/store",
                        "KAFKA_SSL_KEY_CREDENTIALS", secrets + "/key",
                        "KAFKA_SSL_TRUSTSTORE_FILENAME", "kafka.truststore.jks",
                        "KAFKA_SSL_TRUSTSTORE_CREDENTIALS", secrets + "/store",
                        "KAFKA_SSL_CLIENT_AUTH", "required",
                        "KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM", ""))
                .load();

        TlsConfig tls = config.authentication()
                .listener(config.network().listeners().get(0).bind())
                .tls();
        assertThat(tls.keys().location()).isEqualTo("/etc/kafka/secrets/kafka01.keystore.jks");
        assertThat(tls.keys().password().value()).isEqualTo("hunter2");
        assertThat(tls.keys().keyPassword().value()).isEqualTo("a$1\\b");
        assertThat(tls.trusted().location()).isEqualTo("/etc/kafka/secrets/kafka.truststore.jks");
        assertThat(tls.trusted().password().value()).isEqualTo("hunter2");
        assertThat(KafkaEnvironment.value("KAFKA_SSL_KEY_CREDENTIALS", "creds"))
                .isEqualTo("${directory:/etc/kafka/secrets:creds}");
    }

    private Map<String, String> declared(String key, String value) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "config.providers",
                "own, variables",
                "config.providers.own.class",
                PACKAGE + "FileConfigProvider",
                "config.providers.own.param.allowed.paths",
                secrets.toString(),
                "config.providers.variables.class",
                PACKAGE + "EnvVarConfigProvider",
                "config.providers.variables.param.allowlist.pattern",
                "SECRET_.*"));
        settings.put(key, value.replace("DIR", secrets.toString()));
        return settings;
    }
}
