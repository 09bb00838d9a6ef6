package io.splashdam.pipeline.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.reset.Kill;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Follows the remedies that messages name for a program and for Java. {@code ResetIT} in {@code app} does so for the tool. */
class RemediesIT extends SavedStateFixture {
    private static final String CONFIRMATION = "state.changes.allow=counts,KSTREAM-AGGREGATE-STATE-STORE-0000000002";

    private String address = "";

    @Test
    void aProgramIsToldItsOwnCommand() throws Exception {
        run(windows(1), "a", 1);
        assertThat(execute(windows(2), "run", 5))
                .contains("this program's `recalculate`")
                .doesNotContain("splashdam reset");
        execute(windows(2), "recalculate", 0);
        execute(windows(2), "run", 0);
    }

    @Test
    void otherWindowsHaveOneRemedyAndNoGeneratedName() throws Exception {
        run(unnamedWindows(1), "a", 1);

        assertThat(withoutLines(execute(unnamedWindows(2), "run", 5))).endsWith("""
                The topology of application p-a does not match its state:
                  the store of count has data of another definition: it has changed its windows from 3600000 ms to 7200000 ms
                To replay the log with the new topology, use this program's `recalculate`.
                """);
        assertThat(withoutLines(execute(unnamedWindows(2), "plan", 5)))
                .containsSubsequence(
                        "writes  a repartition topic to stage 2", "store of count", "A start would be refused")
                .doesNotContain("KSTREAM-");
        assertThat(execute(unnamedWindows(2), "accept", 5))
                .contains("accepting does not change the state, so this conflict remains.", "`recalculate`");
    }

    @Test
    void confirmationOfAnEmptyStoreNamesItsEffectAndWorksAtOnce() throws Exception {
        run(unnamedWindows(1), "a", 1);

        assertThat(withoutLines(execute(windows(2), "run", 5)))
                .containsSubsequence(
                        "the store counts of count would start empty",
                        "the store of an earlier count is no longer in the topology\n"
                                + "To replay the log with the new topology, use this program's `recalculate`.\n"
                                + "To go on with results that lack the earlier records and can overwrite complete ones,")
                .endsWith(" add --set " + CONFIRMATION + " to the arguments.\n");
        execute(windows(2), "run --set " + CONFIRMATION, 0);
        assertThat(execute(windows(2), "accept", 0)).doesNotContain("conflict");
    }

    @Test
    void javaIsToldTheMethodAlsoAfterACommand() throws Exception {
        run(windows(1), "a", 1);
        execute(windows(2), "plan", 5);
        assertThatThrownBy(() -> run(windows(2), "b", 2))
                .hasMessageContaining("use `pipeline.recalculate()`")
                .hasMessageNotContaining("splashdam reset");
        try (Pipeline pipeline = windows(2).build(Embedded.on(broker))) {
            assertThat(pipeline.recalculate().parts()).containsExactly("app.a");
        }
        run(windows(2), "c", 3);
    }

    @Test
    void aProgramCompletesTheRescaleThatJavaHasBegun() throws Exception {
        PipelineBuilder definition = pipeline(builder -> concat(in(builder)));
        run(definition, "a", 1);
        try (LogClient log = Embedded.on(broker).unwrap(LogClient.class)) {
            for (int steps = 0; !(ResetMarker.state(log, "p-a") instanceof ResetState.PendingRescale); steps++) {
                assertThat(Kill.after(steps, definition, Embedded.on(broker), pipeline -> pipeline.rescale(2)))
                        .isTrue();
            }
        }
        assertThat(execute(definition, "run", 1)).contains("repeat this program's `rescale --tasks 2 --execute`");
        execute(definition, "rescale --tasks 2 --execute", 0);
        run(definition, "b", 2);
        expect("out", "ab");
    }

    @Test
    void idleThreadsWorkAfterTheRescaleThatThePlanNames() throws Exception {
        PipelineBuilder definition = pipeline(builder -> concat(in(builder))).set("num.stream.threads", 4);
        run(definition, "a", 1);
        assertThat(threads(definition)).contains("1 of 4 threads", "`pipeline.rescale(4)`");

        call(definition, pipeline -> pipeline.rescale(4));

        assertThat(threads(definition)).contains("4 of 4 threads");
        run(definition, "b", 2);
        expect("out", "ab");
    }

    @Test
    void idleThreadsWorkWithThePartitionsThatThePlanNames() {
        PipelineBuilder definition = pipeline(builder -> concat(builder.stream("new")))
                .set("topic.new.partitions", 3)
                .set("num.stream.threads", 4);
        assertThat(threads(definition)).contains("3 of 4 threads", ".set(\"topic.new.partitions\", \"6\")");

        assertThat(threads(definition.set("topic.new.partitions", "6"))).contains("4 of 4 threads");
    }

    @Test
    void onlyAProgramWhoseResultsWaitIsToldToCloseItsWindows() {
        write("a", 1);
        PipelineBuilder unique =
                pipeline(builder -> in(builder).deduplicate(Duration.ofDays(1)).to("out"));
        PipelineBuilder finalCounts = pipeline(builder -> in(builder)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(1)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.as("final-counts")));

        assertThat(execute(unique, "run", 0)).doesNotContain("--close-windows");
        assertThat(execute(windows(1), "recalculate", 0)).doesNotContain("--close-windows");
        assertThat(execute(finalCounts, "recalculate", 0)).contains("--close-windows");
        assertThat(execute(finalCounts, "run", 0)).contains("nothing new", "--close-windows");
        assertThat(execute(finalCounts, "run --close-windows", 0)).doesNotContain("--close-windows");
    }

    @Test
    void aProgramWithoutDataIsToldHowToFindIt() {
        assertThat(execute(
                        windows(1),
                        3,
                        "rollback",
                        "saved",
                        "--embedded",
                        temp.resolve("none").toString()))
                .contains("is not a data directory", "--bootstrap");
    }

    private String threads(PipelineBuilder definition) {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            return pipeline.plan().toString();
        }
    }

    private static String withoutLines(String text) {
        return text.replaceAll(" \\(\\w+\\.java:\\d+\\)", "");
    }

    private PipelineBuilder unnamedWindows(int hours) {
        return pipeline(builder -> in(builder)
                .groupBy((key, value) -> value)
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(hours)))
                .count());
    }

    private PipelineBuilder windows(int hours) {
        return pipeline(builder -> in(builder)
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofHours(hours)))
                .count(Materialized.as("counts")));
    }

    private String execute(PipelineBuilder program, String line, int exitCode) {
        if (address.isEmpty()) {
            address = broker.listen(0);
        }
        return execute(program, exitCode, (line + " --bootstrap " + address).split(" ", -1));
    }

    private static String execute(PipelineBuilder program, int exitCode, String... args) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = program.execute(out, out, args);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text;
    }
}
