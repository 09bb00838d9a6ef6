package org.example.words;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.serialization.LongDeserializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the hand-made beans that an earlier guide has shown. The starter must leave an application without a pipeline alone. */
@Timeout(180)
class WordsApplicationIT {
    private final List<Object> events = new CopyOnWriteArrayList<>();

    @TempDir
    private Path directory;

    @Test
    void countsContinueAfterARestart() {
        addLinesAndExpect(32);
        addLinesAndExpect(64);
    }

    private void addLinesAndExpect(long count) {
        KafkaStreams app;
        try (ConfigurableApplicationContext context = start()) {
            app = context.getBean(KafkaStreams.class);
            Words words = context.getBean(Words.class);

            for (int request = 0; request < 16; request++) {
                new Thread(() -> words.add("to be or not to be")).start();
            }

            await().atMost(Duration.ofSeconds(60)).until(() -> events.contains(new Words.Counted("be", count)));
            assertThat(words.count("be")).isEqualTo(count);
            assertThat(words.count("question")).isZero();
        }
        assertThat(app.state()).isEqualTo(State.NOT_RUNNING);
    }

    private ConfigurableApplicationContext start() {
        var application = new SpringApplication(WordsApplication.class);
        application.addListeners(ApplicationListener.forPayload(events::add));
        return application.run(
                "--words.directory=" + directory,
                "--words.port=0",
                "--logging.level.root=warn",
                "--spring.kafka.consumer.auto-offset-reset=earliest",
                "--spring.kafka.consumer.isolation-level=read-committed",
                "--spring.kafka.consumer.value-deserializer=" + LongDeserializer.class.getName());
    }
}
