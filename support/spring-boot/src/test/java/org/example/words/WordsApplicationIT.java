package org.example.words;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

/** Runs the application of docs/guides/spring-boot.md with Spring Boot. */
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
        return application.run("--words.directory=" + directory, "--words.port=0", "--logging.level.root=warn");
    }

    @Test
    void documentationShowsThisCode() throws IOException {
        assertThat(Path.of("../../docs/guides/spring-boot.md"))
                .content(UTF_8)
                .contains(
                        classOf("WordsApplication"),
                        classOf("Words"),
                        Files.readString(Path.of("src/main/resources/application.properties")));
    }

    private static String classOf(String name) throws IOException {
        String source = Files.readString(Path.of("src/main/java/org/example/words", name + ".java"));
        return source.substring(source.indexOf("/**"));
    }
}
