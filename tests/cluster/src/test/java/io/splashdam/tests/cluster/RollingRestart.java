package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.util.List;

/** Restarts the nodes one at a time, and waits only for {@code /ready}, as Kubernetes does. No request of a client may fail. */
record RollingRestart(ProcessCluster cluster, Load load, Duration minReady) {
    static final int CONSOLE_PORT = 9644;
    private static final Duration BASELINE = Duration.ofSeconds(10);

    /** Starts the successor of a stopped process. */
    interface Replacement {
        /** Returns the IP address of the new process. */
        String launch(NodeProcess node) throws Exception;
    }

    /** Prints the latencies of the idempotent producer before and during the restarts. */
    void run(Replacement replacement) throws Exception {
        keepLoad(BASELINE);
        load.takeLatenciesMs();
        keepLoad(BASELINE);
        printLatencies("before");
        // The groups have rebalanced while their members joined.
        load.takeFailures();
        for (int id = cluster.brokers().size(); id >= 1; id--) {
            NodeProcess node = cluster.node(id);
            node.stop();
            awaitReady(node, replacement.launch(node));
            keepLoad(minReady);
        }
        printLatencies("during");
        assertThat(load.takeFailures()).isEmpty();
    }

    static void awaitReady(NodeProcess node, String ip) {
        Eventually.holds("/ready of " + node + " succeeds", () -> {
            node.requireAlive();
            var page = (HttpURLConnection) URI.create("http://" + ip + ":" + CONSOLE_PORT + "/ready")
                    .toURL()
                    .openConnection();
            try {
                assertThat(page.getResponseCode()).isEqualTo(HttpURLConnection.HTTP_OK);
            } finally {
                page.disconnect();
            }
        });
    }

    private void keepLoad(Duration time) {
        long startNs = System.nanoTime();
        do {
            load.awaitProgress();
        } while (System.nanoTime() - startNs < time.toNanos());
    }

    private void printLatencies(String phase) {
        List<Long> sorted = load.takeLatenciesMs();
        System.out.printf(
                "latency %s the restarts in ms: n=%d p50=%d p99=%d max=%d%n",
                phase,
                sorted.size(),
                FaultRounds.percentile(sorted, 50),
                FaultRounds.percentile(sorted, 99),
                FaultRounds.percentile(sorted, 100));
    }
}
