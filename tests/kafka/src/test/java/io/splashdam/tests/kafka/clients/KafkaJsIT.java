package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs kafkajs: administration, producing, consuming, rebalancing, and lookups by time. Skipped if Node cannot find it,
 * for example through {@code NODE_PATH}.
 */
@Timeout(120)
class KafkaJsIT {
    @TempDir
    Path directory;

    @Test
    void kafkaJsAdministersProducesConsumesAndRebalances() throws Exception {
        run("kafkajs.js");
    }

    @Test
    void kafkaJsCommitsAbortsCopiesAndFences() throws Exception {
        run("kafkajs_transactions.js");
    }

    private void run(String script) throws Exception {
        ForeignProgram.require("Node with kafkajs", "node", "-e", "require('kafkajs')");
        try (Splashdam splashdam = Splashdam.open(directory)) {
            String bootstrap = splashdam.listen(0);
            var outcome =
                    ForeignProgram.run("", ForeignProgram.command("node", ForeignProgram.script(script), bootstrap));
            assertThat(outcome.succeeded().lines()).last().isEqualTo("all as expected");
        }
    }
}
