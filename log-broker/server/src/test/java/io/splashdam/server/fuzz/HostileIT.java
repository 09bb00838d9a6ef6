package io.splashdam.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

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

    /** Uses the network threads of a large machine, which process their requests at the same time. */
    @Test
    @Tag("soak")
    void bystanderSurvivesAllAttacksOfAUserWithAllHerState() throws Exception {
        var settings = Map.of(
                "num.network.threads", "8",
                "group.consumer.session.timeout.ms", "3600000",
                "group.consumer.max.session.timeout.ms", "3600000");
        try (var run = new HostileRun(directory, settings);
                var state = new HostileState(run)) {
            run.attack("state", state::fillAll);
            attack(run, "");
        }
    }

    @Test
    @Tag("soak")
    void defaultHeapHoldsANewProducerEachSecondAndManyAbandonedGroups() throws Exception {
        try (var run = new HostileRun(directory, Map.of());
                var state = new HostileState(run)) {
            run.attack("producers", () -> assertThat(state.fillProducers()).isGreaterThan(100_000));
            run.attack("groups", state::createGroupsWithOffsets);
        }
    }

    private void attack(String names) throws Exception {
        try (var run = new HostileRun(directory, Map.of())) {
            attack(run, names);
        }
    }

    private static void attack(HostileRun run, String names) throws Exception {
        var client = new HostileClient(run, run.bootstrap(), names);
        client.sendExpensiveRequests();
        client.floodBroker();
        client.floodPort();
        client.sendLargestRequests();
    }
}
