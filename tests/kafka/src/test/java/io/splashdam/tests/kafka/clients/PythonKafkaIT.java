package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.Programs;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs two Python clients with a script each: administration, producing, consuming, rebalancing, and lookups by time.
 */
@Timeout(180)
class PythonKafkaIT {
    @TempDir
    Path directory;

    @Test
    void kafkaPythonAdministersProducesConsumesAndRebalances() throws Exception {
        runScript("kafka", "kafka_python.py");
    }

    @Test
    void confluentKafkaAdministersProducesConsumesAndRebalances() throws Exception {
        runScript("confluent_kafka", "confluent_kafka_python.py");
    }

    @Test
    void confluentKafkaCommitsAbortsCopiesAndFences() throws Exception {
        runScript("confluent_kafka", "confluent_kafka_transactions.py");
    }

    private void runScript(String module, String script) throws Exception {
        String python = pythonWith(module);
        try (Splashdam splashdam = Splashdam.open(directory)) {
            String bootstrap = splashdam.listen(0);
            var outcome =
                    ForeignProgram.run("", ForeignProgram.command(python, ForeignProgram.script(script), bootstrap));
            assertThat(outcome.succeeded().lines()).last().isEqualTo("all as expected");
            System.out.println(outcome.lines().get(0));
        }
    }

    /**
     * Returns a Python interpreter that can import the module. Linux distributions install modules for their own
     * interpreter, which need not be the first in the path.
     */
    static String pythonWith(String module) throws Exception {
        for (String python : new String[] {"python3", "/usr/bin/python3"}) {
            if (ForeignProgram.isThere(python, "-c", "import " + module)) {
                return python;
            }
        }
        return Programs.missing("Python with the module " + module);
    }
}
