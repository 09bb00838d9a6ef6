package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Observes the stores of the pipeline in a node. */
final class NodeState {
    private NodeState() {}

    /** Waits until the node has flushed each of its three stores, so that none is empty after a kill. */
    static void awaitStored(NodeProcess node) {
        awaitStored(node.data().resolve("streams").resolve(SumPrograms.EMBEDDED));
    }

    static void awaitStored(Path directory) {
        Eventually.holds(directory + " has all stores", () -> {
            for (int partition = 0; partition < 3; partition++) {
                assertThat(Files.readString(directory.resolve("1_" + partition + ".position")))
                        .isNotIn("", "0");
            }
        });
    }

    /** Waits until the node has flushed a store. If the nodes share the tasks, no node has all stores. */
    static void awaitAnyStored(NodeProcess node) {
        Path directory = node.data().resolve("streams").resolve(SumPrograms.EMBEDDED);
        Eventually.holds(
                directory + " has a store",
                () -> assertThat(List.of(0, 1, 2))
                        .anySatisfy(partition -> assertThat(directory.resolve("1_" + partition + ".position"))
                                .content()
                                .isNotIn("", "0")));
    }

    /** Returns the log lines about stores that were rebuilt from their whole changelogs. */
    static List<String> rebuilds(List<NodeProcess> nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (NodeProcess node : nodes) {
            node.log()
                    .lines()
                    .filter(line -> line.contains(SumPrograms.REBUILT))
                    .forEach(line -> lines.add(node + ": " + line));
        }
        return lines;
    }
}
