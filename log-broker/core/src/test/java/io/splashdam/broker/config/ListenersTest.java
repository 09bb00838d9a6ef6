package io.splashdam.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.setting.ConfigException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ListenersTest {
    private static final String TWO = "PLAINTEXT://:9092,PLAINTEXT_HOST://:29092";

    private static BrokerConfig of(String... keysAndValues) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put(keysAndValues[i], keysAndValues[i + 1]);
        }
        return BrokerConfig.of(map);
    }

    /** Returns the bound and the advertised address of each listener, as {@code NAME://HOST:PORT NAME://HOST:PORT}. */
    private static List<String> listeners(String... keysAndValues) {
        return of(keysAndValues).network().listeners().stream()
                .map(listener -> listener.bind() + " " + listener.advertised())
                .toList();
    }

    private static void refused(String message, String... keysAndValues) {
        assertThatThrownBy(() -> of(keysAndValues))
                .isInstanceOf(ConfigException.class)
                .hasMessage(message);
    }

    @Test
    void eachListenerHasItsOwnAdvertisedAddress() {
        assertThat(listeners(
                        "listeners", TWO,
                        "advertised.listeners", "PLAINTEXT_HOST://localhost:29092,PLAINTEXT://broker:9092",
                        "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT",
                        "inter.broker.listener.name", "PLAINTEXT"))
                .containsExactly(
                        "PLAINTEXT://:9092 PLAINTEXT://broker:9092",
                        "PLAINTEXT_HOST://:29092 PLAINTEXT_HOST://localhost:29092");
    }

    @Test
    void aListenerAdvertisesItsBoundAddressByDefault() {
        assertThat(listeners("listeners", "PLAINTEXT://127.0.0.1:0"))
                .containsExactly("PLAINTEXT://127.0.0.1:0 PLAINTEXT://127.0.0.1:0");
        assertThat(listeners("listeners", TWO, "advertised.listeners", "PLAINTEXT://broker:9092"))
                .containsExactly(
                        "PLAINTEXT://:9092 PLAINTEXT://broker:9092",
                        // An empty host stands for the host name of this machine.
                        "PLAINTEXT_HOST://:29092 PLAINTEXT_HOST://:29092");
    }

    @Test
    void listenersThatAreOnlyAdvertisedBindToAllAddresses() {
        assertThat(listeners("advertised.listeners", "PLAINTEXT://broker:29092,PLAINTEXT_HOST://localhost:9092"))
                .containsExactly(
                        "PLAINTEXT://:29092 PLAINTEXT://broker:29092",
                        "PLAINTEXT_HOST://:9092 PLAINTEXT_HOST://localhost:9092");
    }

    @Test
    void namesAreCaseInsensitiveAndIpv6AddressesHaveBrackets() {
        assertThat(listeners(
                        "listeners", "internal://[::1]:9092",
                        "advertised.listeners", "Internal://[fe80::1]:19092",
                        "listener.security.protocol.map", "INTERNAL:plaintext"))
                .containsExactly("INTERNAL://[::1]:9092 INTERNAL://[fe80::1]:19092");
    }

    @Test
    void controllerListenersAreNotOpenedAndCauseAWarning() {
        BrokerConfig config = of(
                "process.roles", "broker,controller",
                "controller.listener.names", "CONTROLLER",
                "listeners", "CONTROLLER://0.0.0.0:9093,PLAINTEXT://localhost:9092",
                "advertised.listeners", "PLAINTEXT://localhost:9092,CONTROLLER://0.0.0.0:9093",
                "listener.security.protocol.map", "CONTROLLER:SSL,PLAINTEXT:PLAINTEXT,SSL:SSL");
        assertThat(config.network().listeners())
                .extracting(ListenerConfig::name)
                .containsExactly("PLAINTEXT");
        assertThat(config.warnings())
                .filteredOn(line -> line.contains("is not opened"))
                .hasSize(1);

        assertThat(listeners(
                        "control.plane.listener.name", "CONTROLLER",
                        "listeners", "CONTROLLER://:9093,PLAINTEXT://localhost:9092"))
                .hasSize(1);
    }

    @Test
    void namesAndPortsAreUnique() {
        refused(
                "listeners=PLAINTEXT://b:2: there are two listeners with the name PLAINTEXT; give each a unique name",
                "listeners",
                "PLAINTEXT://a:1,PLAINTEXT://b:2");
        refused(
                "listeners=PLAINTEXT_HOST://b:1: PLAINTEXT has the same port; give each listener a different port",
                "listeners",
                "PLAINTEXT://a:1,PLAINTEXT_HOST://b:1");
        refused(
                "advertised.listeners=PLAINTEXT://b:2: there are two listeners with the name PLAINTEXT; give each a unique name",
                "advertised.listeners",
                "PLAINTEXT://a:1,PLAINTEXT://b:2");
        assertThat(listeners("listeners", "PLAINTEXT://127.0.0.1:1,PLAINTEXT_6://[::1]:1"))
                .hasSize(2);
        assertThat(listeners("listeners", "PLAINTEXT://127.0.0.1:0,PLAINTEXT_2://127.0.0.1:0"))
                .hasSize(2);
        assertThat(listeners(
                        "listeners", TWO, "advertised.listeners", "PLAINTEXT://a:9092,PLAINTEXT_HOST://localhost:9092"))
                .hasSize(2);
    }

    @Test
    void settingsMustReferToExistingListeners() {
        refused(
                "advertised.listeners=EXTERNAL://h:1: there is no listener EXTERNAL; use PLAINTEXT or PLAINTEXT_HOST, or add it to listeners",
                "listeners",
                TWO,
                "advertised.listeners",
                "PLAINTEXT://h:2,EXTERNAL://h:1");
        refused(
                "inter.broker.listener.name=BROKER: there is no listener BROKER for clients; use PLAINTEXT or PLAINTEXT_HOST",
                "listeners",
                TWO,
                "inter.broker.listener.name",
                "BROKER");
        refused(
                "listeners=CONTROLLER://:9093: expected an address for clients, such as PLAINTEXT://127.0.0.1:9092",
                "listeners",
                "CONTROLLER://:9093",
                "controller.listener.names",
                "CONTROLLER");
    }

    @Test
    void wildcardAddressesCannotBeAdvertised() {
        String remedy =
                ": clients cannot connect to a wildcard address; set PLAINTEXT://HOST:9092 in advertised.listeners,"
                        + " with the host name that clients use";
        refused("listeners=PLAINTEXT://0.0.0.0:9092" + remedy, "listeners", "PLAINTEXT://0.0.0.0:9092");
        refused(
                "advertised.listeners=PLAINTEXT://[::]:9092" + remedy,
                "listeners",
                "PLAINTEXT://:9092",
                "advertised.listeners",
                "PLAINTEXT://[::]:9092");
        assertThat(listeners(
                        "listeners",
                        "PLAINTEXT://0.0.0.0:9092",
                        "advertised.listeners",
                        "PLAINTEXT://broker.example:1"))
                .containsExactly("PLAINTEXT://0.0.0.0:9092 PLAINTEXT://broker.example:1");
    }

    @Test
    void unsupportedProtocolsAreRejected() {
        refused(
                "listener.security.protocol.map=X:TLS: expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL for X",
                "listeners",
                "X://h:1",
                "listener.security.protocol.map",
                "X:TLS");
        refused(
                "listeners=EXTERNAL://h:1: set its protocol in listener.security.protocol.map, or use PLAINTEXT://HOST:PORT",
                "listeners",
                "EXTERNAL://h:1");
    }

    @Test
    void explicitlyOpenedAddressesUseTheConfiguredAdvertisedAddress() {
        NetworkConfig network = of("listeners", "PLAINTEXT://127.0.0.1:9092", "advertised.listeners", "PLAINTEXT://b:1")
                .network();
        assertThat(network.listenerAt("127.0.0.1", 9092).advertised()).hasToString("PLAINTEXT://b:1");
        assertThat(network.listenerAt("127.0.0.1", 0).advertised()).hasToString("PLAINTEXT://127.0.0.1:0");
        assertThat(network.listenerAt("10.0.0.1", 9092).advertised()).hasToString("PLAINTEXT://10.0.0.1:9092");
    }
}
