package io.splashdam.server.fuzz;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a user who has logged in cannot make another one fail. The module kraft attacks a controller's port. */
class HostileIT {
    private static final String FEW_ATTACKS =
            "^pattern|DescribeConfigs v4 /resources REPEATED|announced large requests";

    @TempDir
    Path directory;

    @Test
    void bystanderSurvivesAFewAttacks() throws Exception {
        attack(FEW_ATTACKS);
    }

    @Test
    @Tag("soak")
    void bystanderSurvivesAllAttacks() throws Exception {
        attack("");
    }

    private void attack(String names) throws Exception {
        try (var run = new HostileRun(directory, Map.of())) {
            var client = new HostileClient(run, run.bootstrap(), names);
            client.sendExpensiveRequests();
            client.floodBroker();
            client.floodPort();
            client.sendLargestRequests();
        }
    }
}
