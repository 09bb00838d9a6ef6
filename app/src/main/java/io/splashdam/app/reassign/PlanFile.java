package io.splashdam.app.reassign;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.console.replicas.Move;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.PartitionsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.databind.JsonNode;

/** Reads and writes the files of {@code kafka-reassign-partitions}. */
final class PlanFile {
    static final String EXAMPLE =
            "{\"version\": 1, \"partitions\": [{\"topic\": \"t\", \"partition\": 0, \"replicas\": [2, 3]}]}";

    private PlanFile() {}

    record Entry(String topic, int partition, List<Integer> replicas) {}

    static Map<TopicPartition, List<Integer>> read(Path path) {
        var file = new PartitionsFile(path, EXAMPLE);
        Map<TopicPartition, List<Integer>> plan = new LinkedHashMap<>();
        file.partitions().forEach((id, entry) -> {
            plan.put(id, replicas(file, id, entry.path("replicas")));
            for (JsonNode directory : entry.path("log_dirs")) {
                if (!directory.asString("").equals("any")) {
                    throw CommandFailure.usage(
                            path + ": " + id + " has the log directory " + directory,
                            "moves between directories are not supported, so remove log_dirs");
                }
            }
        });
        return plan;
    }

    private static List<Integer> replicas(PartitionsFile file, TopicPartition id, JsonNode array) {
        if (!array.isArray() || array.isEmpty()) {
            throw file.invalid(id + " has no replicas");
        }
        Set<Integer> replicas = new LinkedHashSet<>();
        for (JsonNode broker : array) {
            if (!broker.isInt() || !replicas.add(broker.asInt())) {
                throw file.invalid("the replicas " + array + " of " + id + " are not distinct broker ids");
            }
        }
        return List.copyOf(replicas);
    }

    static List<String> readTopics(Path path) {
        var file = new PartitionsFile(path, "{\"version\": 1, \"topics\": [{\"topic\": \"t\"}]}");
        List<String> topics = new ArrayList<>();
        for (JsonNode entry : file.array("topics")) {
            if (!entry.path("topic").isString()) {
                throw file.invalid("topic is missing in " + entry);
            }
            topics.add(entry.path("topic").asString(""));
        }
        if (topics.isEmpty()) {
            throw file.invalid("the list of topics is empty");
        }
        return topics;
    }

    /** Returns a plan with one line for each partition, which is easy to edit. */
    static String text(List<Move> moves, Function<Move, List<Integer>> replicas) {
        return moves.stream()
                .map(move -> "\n  "
                        + Json.line(new Entry(move.id().topic(), move.id().partition(), replicas.apply(move))))
                .collect(Collectors.joining(",", "{\"version\":1,\"partitions\":[", "\n]}\n"));
    }

    /** Never replaces a file: after a repeated command, it would no longer lead back to the original replicas. */
    static void writeRollback(Path path, List<Move> moves) {
        try {
            Files.writeString(path, text(moves, Move::from), StandardOpenOption.CREATE_NEW);
        } catch (IOException e) {
            throw new CommandFailure(
                    Files.exists(path) ? ExitCode.CONFLICT : ExitCode.FAILED,
                    "cannot create " + path + " (" + FailureText.of(e) + ")",
                    "nothing was changed; choose another --rollback-file");
        }
    }
}
