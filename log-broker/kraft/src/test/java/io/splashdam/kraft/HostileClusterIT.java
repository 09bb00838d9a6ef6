package io.splashdam.kraft;

import io.splashdam.server.fuzz.HostileClient;
import io.splashdam.server.fuzz.HostileRun;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a user who has logged in cannot make another one fail, on either port of a cluster's node. */
@Tag("soak")
class HostileClusterIT {
    /** The APIs that a broker of a cluster passes to the controller. */
    private static final String FORWARDED = "^(Create|DeleteTopics|DeleteAcls|Alter|Incremental|Elect|ListPartitionR)";

    @TempDir
    Path directory;

    @Test
    void bystanderSurvivesAllAttacks() throws Exception {
        try (var cluster = new LocalCluster(directory, 1, Map.of())) {
            Map<String, String> settings = new HashMap<>(cluster.settings(1));
            settings.put("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
            try (var run = new HostileRun(directory, settings, cluster.controllerAddress(1))) {
                var client = new HostileClient(run, cluster.controllerAddress(1), "");
                client.floodPort();
                client.sendLargestRequests();
                new HostileClient(run, run.bootstrap(), FORWARDED).sendLargestRequests();
            }
        }
    }
}
