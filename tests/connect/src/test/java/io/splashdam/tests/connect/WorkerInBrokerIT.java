package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses {@code broker --connect} and {@code connectors}. Each test has several steps, because a start takes seconds. */
class WorkerInBrokerIT extends WithPlugins {
    private static final String BROKER =
            "broker --data data --listen 127.0.0.1:0 --console 127.0.0.1:0 --connect 127.0.0.1:0 --connect-config worker.properties";

    @BeforeEach
    void makeTimeoutsLongerThanTheTest() throws IOException {
        machine.write(
                "worker.properties",
                "session.timeout.ms=600000",
                "rebalance.timeout.ms=600000",
                "consumer.session.timeout.ms=600000",
                "offset.flush.interval.ms=200",
                "task.shutdown.graceful.timeout.ms=500");
    }

    @Test
    @Tag("soak")
    void connectorsAreAppliedCompletelyOrNotAtAll() throws Exception {
        machine.environment.put("SECRET", "hunter2");
        var broker = machine.start(BROKER);
        String connectors = "connectors --connect " + broker.field("connect");
        String apply = connectors + " --apply " + source() + " ";

        assertThat(command(
                        2,
                        apply
                                + machine.write(
                                        "a.json", "{\"name\": \"b\", \"config\": {\"connector.class\": \"Nothing\"}}")))
                .hasLineCount(1)
                .contains("connector b: no plugin has connector.class=Nothing", "--install", "nothing was changed");
        assertThat(command(2, apply + sink("tasks.max=many")))
                .hasLineCount(1)
                .contains("connector out: tasks.max=many");
        assertThat(command(2, apply + sink("login.token=${env:SECRET}"))).contains("No access with [hidden]");
        assertThat(command(1, apply + sink("password=${env:SECRET}")))
                .hasLineCount(1)
                .contains("connector out: Connection for [hidden] refused; check that");
        assertThat(command(0, connectors + " --list -o json")).isEqualToIgnoringNewLines("[]");

        assertThat(command(0, apply + sink("task.max=1")))
                .contains("did you mean tasks.max?")
                .containsPattern("out +created +RUNNING");
        copy(30);
        assertThat(command(1, apply + sink("password=other"))).contains("the settings are as before");
        copy(40);
        command(0, connectors + " --pause out");
        machine.write("count", "41");
        // The marker of the last transaction has an offset too.
        eventually(() -> assertThat(command(0, connectors + " --list"))
                .containsPattern("out +sink +Lines +PAUSED .* 2 +numbers-0=")
                .contains("next=41"));
        command(0, connectors + " --resume out");
        command(0, connectors + " --restart in");
        copy(50);
        eventually(() -> assertThat(command(0, connectors + " --list -o json")).contains("\"lag\":0"));
        eventually(() -> assertThat(
                        http("GET", broker.field("console") + "/api/connectors").body())
                .contains("\"system\":\"Lines\"", "next=50"));

        assertThat(http("GET", broker.field("console") + "/metrics").body())
                .containsPattern("splashdam_connector_state.*connector=\"in\".*RUNNING");
        assertThat(command(0, connectors + " --offsets in")).containsPattern("of=numbers +next=50");
        assertThat(command(3, connectors + " --restart nobody")).hasLineCount(1).contains("nobody");
        assertThat(http("GET", broker.field("connect") + "/connectors", "Origin", "http://evil.example")
                        .statusCode())
                .isEqualTo(403);
        assertThat(broker.stop())
                .contains("Connection for [hidden] refused")
                .doesNotContain("hunter2", "GROUP_ID_NOT_FOUND");
    }

    @Test
    void aPortBeyondLoopbackWithoutLoginsIsRefused() throws Exception {
        machine.write("worker.properties", "");
        assertThat(machine.start(BROKER.replace("--connect 127.0.0.1", "--connect 0.0.0.0"))
                        .awaitExit(2))
                .contains("listeners", "could run code without a login", "splashdam secure");

        machine.write("worker.properties", "admin.listeners=http://0.0.0.0:0");
        assertThat(machine.start(BROKER).awaitExit(2)).contains("admin.listeners", "could run code without a login");
    }

    @Test
    void portsOfAContainerRefuseAWebSiteThatHasReboundItsName() throws Exception {
        machine.write(
                "worker.properties",
                "rest.host.names=connect",
                "rest.advertised.host.name=worker-1",
                "rest.login.required=false");
        var broker = machine.start(BROKER.replace("--connect 127.0.0.1", "--connect 0.0.0.0")
                        .replace("--console 127.0.0.1", "--console 0.0.0.0")
                + " --set console.host.names=proxy");
        var connect = new RawHttp(broker.field("connect"));
        var console = new RawHttp(broker.field("console"));
        String site = "Host: evil.example:1\r\nOrigin: http://evil.example:1";
        String config = "{\"connector.class\": \"Numbers\", \"topic\": \"numbers\"}";

        assertThat(connect.with(site).expect(403, "PUT /connectors/in/config", config))
                .contains("'evil.example'", "rest.host.names");
        connect.with(site).expect(403, "POST /connectors/in/tasks", "[]");
        connect.with("Host: evil.example").expect(403, "GET /connectors", "");
        assertThat(console.with(site).expect(403, "GET /metrics", "")).contains("console.host.names");

        for (String host : List.of("connect:8083", "worker-1", "proxy", "10.1.2.3", "[::1]:1")) {
            assertThat(connect.with("Host: " + host).expect(200, "GET /connectors", ""))
                    .isEqualTo("[]");
        }
        connect.with("Host: any").expect(200, "GET /health", "");
        console.with("Host: any").expect(200, "GET /health", "");
    }

    @Test
    @Tag("soak")
    void pluginsThatExitOrHangLoseNothingAndTheNextStartWaitsForNoTimeout() throws Exception {
        var broker = machine.start(BROKER);
        command(0, "connectors --connect " + broker.field("connect") + " --apply " + source() + " " + sink());
        copy(20);
        var producer = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        broker.field("kafka"),
                        "transactional.id",
                        "killed-task",
                        "transaction.timeout.ms",
                        600_000),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(
                        "splashdam-workers-offsets", "[\"in\",{\"of\":\"numbers\"}]", "{\"next\":5}"))
                .get();
        producer.close(Duration.ZERO);
        machine.write("exit");
        machine.write("count", "300");

        assertThat(broker.awaitExit(1))
                .containsPattern("System.exit, at .*LinesTask.put.* in thread task-thread-out-0");

        TestPlugins.install(machine, false);
        var again = machine.start(BROKER);
        copy(300);
        assertThat(committed(again.field("kafka"))).isEqualTo(TestPlugins.numbers(300));
        machine.write("hang");
        assertThat(again.stop()).contains("killed-task", "test.jar has no service file", "stop of task out-0 failed");
    }

    @Test
    void aSecuredBrokerAdmitsOnlyAdministrators() throws Exception {
        command(0, "secure --data " + machine.directory.resolve("data"));
        var broker = machine.start(BROKER);
        String login = " --command-config " + machine.directory.resolve("data/security/client.properties");
        String cluster = login + " --bootstrap " + broker.field("kafka");
        command(0, "users --add guest --save " + machine.directory.resolve("guest") + cluster);
        var second = machine.start("connect --connect 127.0.0.1:0" + cluster);

        for (String url : List.of(broker.field("connect"), second.field("connect"))) {
            for (String path : List.of("/connectors", "/admin/loggers", "/splashdam/lags", "/connectors/in/tasks")) {
                assertThat(http("GET", url + path).statusCode()).as(path).isEqualTo(401);
            }
            assertThat(command(
                            1,
                            "connectors --list --connect " + url + " --command-config "
                                    + machine.directory.resolve("guest")))
                    .contains("requires ALTER on the cluster");
            assertThat(command(1, "connectors --list --connect " + url)).contains("requires a login");
            command(0, "connectors --apply " + source() + " " + sink() + " --connect " + url + login);
            assertThat(http("POST", url + "/connectors/in/tasks").body())
                    .contains("Expected the signature of a worker");
        }
        copy(20);
        assertThat(broker.output())
                .contains("event=connect.requested method=PUT path=/connectors/in/config principal=User:admin");
    }

    @Test
    @Tag("soak")
    void httpsIsServedWithAKeyStore() throws Exception {
        String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool")
                + " -genkeypair -keyalg EC -dname CN=own -ext san=ip:127.0.0.1 -keystore own.p12 -storepass secret";
        machine.start(List.of(keytool.split(" "))).awaitExit(0);
        machine.write(
                "worker.properties",
                "listeners.https.ssl.keystore.location=own.p12",
                "listeners.https.ssl.keystore.password=secret");
        var broker = machine.start(BROKER.replace("--connect 127", "--connect https://127"));
        String url = broker.field("connect");
        machine.environment.put(
                "SPLASHDAM_JAVA_OPTS", "-Djavax.net.ssl.trustStore=own.p12 -Djavax.net.ssl.trustStorePassword=secret");

        assertThat(machine.start("connectors --list -o json --connect " + url).awaitExit(0))
                .contains("[]");
    }

    @Test
    @Tag("soak")
    void httpsRequiresAKeyStore() throws Exception {
        assertThat(machine.start(BROKER.replace("--connect 127", "--connect https://127"))
                        .awaitExit(2))
                .contains("https requires a key store");
    }

    @Test
    @Tag("soak")
    void aSignalSetsBackWhatHasBeenApplied() throws Exception {
        var broker = machine.start(BROKER);
        String connectors = "connectors --connect " + broker.field("connect");
        Path lock = machine.write("lines.locked");
        var apply = machine.start(connectors + " --apply " + source() + " " + sink());
        eventually(() -> assertThat(broker.output()).contains("Waiting for the lock"));

        apply.process().destroy();
        eventually(() -> assertThat(apply.output()).contains("stopping"));
        Files.delete(lock);

        assertThat(apply.awaitExit(1)).contains("interrupted (the settings are as before;");
        assertThat(command(0, connectors + " --list -o json")).isEqualToIgnoringNewLines("[]");
    }
}
