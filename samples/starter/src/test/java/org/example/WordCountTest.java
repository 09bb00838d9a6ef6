package org.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.splashdam.junit.SplashdamExtension;
import io.splashdam.streams.TopologyTestDriver;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WordCountTest {
    @RegisterExtension
    static final SplashdamExtension splashdam = SplashdamExtension.inMemory().topics("lines", "counts");

    @Test
    void countsWords() {
        try (var driver = new TopologyTestDriver(WordCount.topology())) {
            var lines = driver.createInputTopic("lines", Serdes.String(), Serdes.String());
            var counts = driver.createOutputTopic("counts", Serdes.String(), Serdes.Long());

            lines.pipeInput("to be or not to be");

            assertEquals(Map.of("to", 2L, "be", 2L, "or", 1L, "not", 1L), counts.readKeyValuesToMap());
        }
    }

    @Test
    void kafkaClientsConnect() throws Exception {
        try (var admin = Admin.create(Map.of("bootstrap.servers", splashdam.bootstrap()))) {
            assertEquals(Set.of("lines", "counts"), admin.listTopics().names().get());
        }
    }
}
