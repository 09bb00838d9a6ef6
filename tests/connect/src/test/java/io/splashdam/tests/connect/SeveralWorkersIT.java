package io.splashdam.tests.connect;

import static io.splashdam.tests.connect.Machine.command;
import static io.splashdam.tests.connect.Machine.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.shell.Json;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills workers while others of their group are alive. */
@Tag("soak")
class SeveralWorkersIT extends WithPlugins {
    private static String workerOf(String connector, String url) throws Exception {
        return Json.read(http("GET", url + "/connectors/" + connector + "/status")
                        .body())
                .at("/tasks/0/worker_id")
                .asString();
    }

    @Test
    void aWorkerOfApacheKafkaSharesTheGroup() throws Exception {
        String kafka = machine.start("broker --data data --listen 127.0.0.1:0 --console off")
                .field("kafka");
        String ours = FreePorts.nextAddress();
        String theirs = FreePorts.nextAddress();
        String connect = "connect --bootstrap " + kafka + " --connect " + ours;
        var worker = machine.start(connect);
        command(0, "connectors --connect " + worker.field("connect") + " --apply " + source() + " " + sink());
        // With Kafka's defaults, it asks for three replicas of the existing topics.
        machine.write(
                "stock.properties",
                "bootstrap.servers=" + kafka,
                "listeners=http://" + theirs,
                "group.id=splashdam-workers",
                "config.storage.topic=splashdam-workers-configs",
                "offset.storage.topic=splashdam-workers-offsets",
                "status.storage.topic=splashdam-workers-status",
                "exactly.once.source.support=enabled",
                "consumer.isolation.level=read_committed",
                "scheduled.rebalance.max.delay.ms=0",
                "plugin.path=plugins",
                TestPlugins.STRINGS,
                TestPlugins.STRINGS.replace("value", "key"));
        var stock = machine.start(JavaCommand.withClassPath(
                Path.of("../programs/connect/target/lib").toAbsolutePath() + "/*",
                "org.apache.kafka.connect.cli.ConnectDistributed",
                "stock.properties"));
        eventually(() -> assertThat(List.of(workerOf("in", "http://" + ours), workerOf("out", "http://" + ours)))
                .containsExactlyInAnyOrder(ours, theirs));

        machine.write("count", "5000");
        eventually(() -> assertThat(machine.lines("lines")).hasSizeGreaterThan(100));
        worker.kill();
        machine.start(connect).field("connect");
        copy(5_000);
        assertThat(command(0, "connectors --list --connect " + theirs))
                .contains("next=5000")
                .doesNotContain("FAILED");
        stock.kill();
        copy(5_100);

        assertThat(committed(kafka)).isEqualTo(TestPlugins.numbers(5_100));
    }

    @Test
    void connectorsMoveWhenTheirNodeIsKilled() throws Exception {
        String quorum =
                Stream.of(1, 2, 3).map(id -> id + "@" + FreePorts.nextAddress()).collect(Collectors.joining(","));
        Map<String, String> commands = new HashMap<>();
        Map<String, Machine.Running> nodes = new HashMap<>();
        for (int id = 1; id <= 3; id++) {
            String address = FreePorts.nextAddress();
            commands.put(
                    address,
                    "broker --console off --node-id " + id + " --data data" + id + " --quorum " + quorum + " --listen "
                            + FreePorts.nextAddress() + " --connect " + address);
            nodes.put(address, machine.start(commands.get(address)));
        }
        String any = nodes.keySet().iterator().next();
        command(0, "connectors --connect " + nodes.get(any).field("connect") + " --apply " + source() + " " + sink());
        int count = 0;

        for (String connector : List.of("in", "out")) {
            int before = machine.lines("lines").size();
            count += 2_000;
            machine.write("count", Integer.toString(count));
            eventually(() -> assertThat(machine.lines("lines")).hasSizeGreaterThan(before + 100));
            String victim = workerOf(connector, "http://" + any);
            nodes.get(victim).kill();
            copy(count);
            nodes.put(victim, machine.start(commands.get(victim)));
            nodes.get(victim).field("connect");
        }
        machine.write("count", "5000");
        eventually(() -> assertThat(machine.lines("lines")).contains("4100"));
        nodes.values().forEach(Machine.Running::kill);
        for (String address : commands.keySet()) {
            nodes.put(address, machine.start(commands.get(address)));
        }
        copy(5_000);

        assertThat(committed(nodes.get(any).field("kafka"))).isEqualTo(TestPlugins.numbers(5_000));
    }
}
