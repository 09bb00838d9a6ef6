package io.splashdam.app.repair;

import io.splashdam.app.layout.ClusterReader;
import io.splashdam.console.replicas.PartitionState;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TopicOffsets;
import io.splashdam.shell.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;

/** Makes a broker copy replicas again. It keeps their old segments until they are in sync. */
record CopyAgain(Terminal terminal, boolean isJson, boolean execute, Admin admin, String bootstrap) {
    /** The directory in AlterReplicaLogDirs that stands for a new copy (docs/internals/design/damage.md). */
    private static final String PATH = "copy-again";

    /** A replica and the other in-sync replicas. {@code -o json} prints exactly these fields. */
    record Copy(String topic, int partition, int broker, List<Integer> sources) {}

    void run(int broker, List<String> topics) {
        List<Copy> plan = plan(broker, topics);
        if (execute) {
            Map<TopicPartitionReplica, String> moves = new HashMap<>();
            plan.forEach(each -> moves.put(new TopicPartitionReplica(each.topic(), each.partition(), broker), PATH));
            KafkaFailures.await(
                    admin.alterReplicaLogDirs(moves).all(), "dropping replicas of broker " + broker, bootstrap);
        }
        if (isJson) {
            terminal.out().println(Json.line(Map.of("executed", execute, "replicas", plan)));
            return;
        }
        var table = new Table("TOPIC", "PARTITION", "BROKER", "OTHERS-IN-SYNC");
        plan.forEach(each -> table.row(each.topic(), each.partition(), broker, Words.ids(each.sources())));
        table.print(terminal.out());
        terminal.err()
                .println(
                        execute
                                ? "broker " + broker
                                        + " copies the replicas again; `splashdam cluster` shows when they are in sync"
                                : "nothing was changed; add --execute to copy the replicas again");
    }

    private List<Copy> plan(int broker, List<String> topics) {
        var wanted = new TreeSet<TopicPartition>(TopicOffsets.BY_NAME);
        topics.forEach(text -> wanted.addAll(new TopicOffsets(admin, bootstrap).partitions(text)));
        Map<TopicPartition, PartitionState> states = new ClusterReader(admin, bootstrap).partitionsOfTopicsIn(wanted);
        List<Copy> plan = new ArrayList<>();
        for (TopicPartition id : wanted) {
            PartitionState state = states.get(id);
            if (state != null && state.replicas().contains(broker)) {
                List<Integer> sources =
                        state.isr().stream().filter(each -> each != broker).toList();
                if (sources.isEmpty()) {
                    throw new CommandFailure(
                            ExitCode.CONFLICT,
                            id + " has no in-sync replica except on broker " + broker,
                            "nothing was changed; start the other brokers, or skip the damage with --data");
                }
                plan.add(new Copy(id.topic(), id.partition(), broker, sources));
            }
        }
        if (plan.isEmpty()) {
            throw CommandFailure.notFound(
                    "broker " + broker + " has no replica of " + String.join(", ", topics),
                    "`splashdam topics --describe` shows the replicas");
        }
        return plan;
    }
}
