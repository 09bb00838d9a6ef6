package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static io.splashdam.streams.Rig.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Waiting for replays ends, if there are none. */
class ReplayWaitIT {
    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
        rig.create("dead");
        rig.lines.writeByKey("in", "k", "v", 10);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    private static void counts(StreamsBuilder builder, boolean hasLetters) {
        Retry retry = Retry.after(Duration.ofMillis(1));
        builder.<String, String>stream("in")
                .retry(hasLetters ? retry.withDeadLetters("dead") : retry)
                .mapValues(value -> value)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMillis(100)))
                .count()
                .suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded()))
                .toStream((window, count) -> window.key())
                .mapValues(count -> "" + count)
                .to("out");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPausedApplicationHasCaughtUp(boolean hasLetters) throws InterruptedException {
        KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> counts(builder, hasLetters));
        catchUp(app);
        app.pause();
        catchUp(app);
    }

    /** The end of a pipeline takes steps of this length. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void severalThreadsEndInShortSteps(boolean hasLetters) throws Exception {
        rig.grow("in", 4);
        KafkaStreams app = rig.start(Mode.MEMBER, builder -> counts(builder, hasLetters), "num.stream.threads", 4);
        eventually(() -> assertThat(app.metadataForLocalThreads())
                .hasSize(4)
                .allMatch(thread -> thread.activeTasks().size() == 1));
        catchUp(app);
        eventually(() -> assertThat(app.endInput(Duration.ofMillis(500))).isTrue());
        assertThat(rig.lines.values("out")).containsExactly("1");
    }
}
