package io.splashdam.connect.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.reset.SavedStateFixture;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A source gives the version {@code 1.0} the key {@code 1}, but a field of another file keeps that text. */
class ChangedKeysIT extends SavedStateFixture {
    record Release(String version, String name) {}

    record Install(String id, String version) {}

    private static final String RELEASES = "version,name\n1.0,first\n1.5,second\n2.0,third\n3,other\n";
    private static final String QUOTED = "version,name\n\"1.0\",first\n1.5,second\n\"2.0\",third\n3,other\n";
    private static final List<String> JOINED = List.of("a:first", "b:second", "c:third", "d:none");

    @Test
    void aFieldFindsTheRowOfATable() throws Exception {
        assertThat(results(files(RELEASES, ChangedKeysIT::lookUp))).isEqualTo(JOINED);
    }

    @Test
    void aFieldFindsTheRowOfAGlobalTable() throws Exception {
        PipelineBuilder definition = files(
                RELEASES,
                builder -> installs(builder)
                        .leftJoin(
                                builder.globalTable("releases", Consumed.of(Release.class)),
                                (id, install) -> install.version(),
                                ChangedKeysIT::describe));

        assertThat(results(definition)).isEqualTo(JOINED);
    }

    @Test
    void aKeyFindsTheRowThatHasItsKeyFromAField() throws Exception {
        PipelineBuilder definition = files(RELEASES, ChangedKeysIT::lookUpByField);

        assertThat(results(definition)).containsExactly("a:first", "b:second", "c:third");
    }

    @Test
    void aRowWithItsKeyFromAFieldStopsAJoinWithSeveralTasks() throws Exception {
        PipelineBuilder definition = withTasks(files(RELEASES, ChangedKeysIT::lookUpByField));

        assertThatThrownBy(() -> results(definition)).hasMessageContainingAll("topic releases", "in quotes");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEventOfALaterRunFindsSuchARowOrFailsThatRun(boolean isQuoted) throws Exception {
        PipelineBuilder definition = withTasks(files("version,name\n1.5,second\n", ChangedKeysIT::lookUpByField));
        assertThat(results(definition)).containsExactly("b:second");

        appendRelease(isQuoted ? "\"1.0\",first\n" : "1.0,first\n");

        if (isQuoted) {
            assertThat(results(definition)).containsExactly("a:first", "b:second");
        } else {
            assertThatThrownBy(() -> results(definition))
                    .hasMessageContainingAll("key 1.0", "topic releases", "in quotes");
        }
    }

    @Test
    void aRowInAnotherTaskStopsTheJoin() throws Exception {
        PipelineBuilder definition = withTasks(files(RELEASES, ChangedKeysIT::lookUp));

        assertThatThrownBy(() -> results(definition)).hasMessageContainingAll("topic releases", "in quotes");
    }

    @Test
    void quotedKeysJoinInAnyTask() throws Exception {
        assertThat(results(withTasks(files(QUOTED, ChangedKeysIT::lookUp)))).isEqualTo(JOINED);
    }

    @Test
    void aForeignKeyJoinStops() throws Exception {
        PipelineBuilder definition = files(RELEASES, ChangedKeysIT::joinByForeignKey);

        assertThatThrownBy(() -> results(definition)).hasMessageContainingAll("key 1.0", "topic releases", "in quotes");
    }

    @Test
    void quotedKeysJoinByForeignKey() throws Exception {
        assertThat(results(files(QUOTED, ChangedKeysIT::joinByForeignKey)))
                .containsExactly("a:first", "b:second", "c:third");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void twoStreamsJoinWhicheverIsEarlier(int delayMs) throws Exception {
        PipelineBuilder definition = files(RELEASES, builder -> joinStreams(builder, delayMs));

        assertThat(results(definition.topic("releases", 1).topic("installs", 1)))
                .containsExactly("1.0=a:first", "1.5=b:second", "2.0=c:third");
    }

    @Test
    void aStreamInAnotherTaskStopsTheJoin() throws Exception {
        PipelineBuilder definition = withTasks(files(RELEASES, builder -> joinStreams(builder, 1)));

        assertThatThrownBy(() -> results(definition)).hasMessageContainingAll("topic releases", "in quotes");
    }

    @Test
    void aServiceReportsAPartnerThatArrivesLaterInAnotherTask() throws Exception {
        PipelineBuilder definition = withTasks(files("version,name\n1.5,second\n", builder -> joinStreams(builder, 1)));
        try (Pipeline service = definition.build(Embedded.on(broker))) {
            service.serve();
            assertThat(service.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();

            appendRelease("1.0,first\n");

            var records = new PipelineRecords(Embedded.on(broker).unwrap(LogClient.class), "p");
            await().untilAsserted(() ->
                    assertThat(records.read().all(Provenance.TYPE).toString()).contains("missed the key 1.0"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRowOfALaterRunJoinsOrFailsThatRun(boolean isQuoted) throws Exception {
        PipelineBuilder definition = files("version,name\n1.5,second\n", ChangedKeysIT::joinByForeignKey);
        assertThat(results(definition)).containsExactly("b:second");

        appendRelease(isQuoted ? "\"1.0\",first\n" : "1.0,first\n");

        if (isQuoted) {
            assertThat(results(definition)).containsExactly("a:first", "b:second");
        } else {
            assertThatThrownBy(() -> results(definition))
                    .hasMessageContainingAll("key 1.0", "topic releases", "in quotes");
        }
    }

    private void appendRelease(String line) throws IOException {
        Files.writeString(temp.resolve("releases.csv"), line, StandardOpenOption.APPEND);
    }

    private static KStream<String, String> joinStreams(StreamsBuilder builder, int delayMs) {
        Instant noon = Instant.parse("2026-03-02T12:00:00Z");
        return builder.stream("installs", Consumed.of(Install.class).withEventTime(_ -> noon.plusMillis(delayMs)))
                .selectKey((id, install) -> install.version())
                .join(
                        builder.stream("releases", Consumed.of(Release.class).withEventTime(_ -> noon)),
                        ChangedKeysIT::describe,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofHours(1), Duration.ofHours(1)))
                .mapValues((version, text) -> version + "=" + text);
    }

    private static KStream<String, String> lookUp(StreamsBuilder builder) {
        return installs(builder)
                .selectKey((id, install) -> install.version())
                .leftJoin(releases(builder), ChangedKeysIT::describe);
    }

    private static KStream<String, String> lookUpByField(StreamsBuilder builder) {
        return builder.stream("releases", Consumed.of(Release.class))
                .join(
                        builder.table("installs", Consumed.of(Install.class))
                                .toStream()
                                .selectKey((id, install) -> install.version())
                                .toTable(),
                        (release, install) -> describe(install, release));
    }

    private static KStream<String, String> joinByForeignKey(StreamsBuilder builder) {
        return builder.table("installs", Consumed.of(Install.class))
                .join(releases(builder), Install::version, ChangedKeysIT::describe)
                .toStream();
    }

    private static KStream<String, Install> installs(StreamsBuilder builder) {
        return builder.stream("installs", Consumed.of(Install.class));
    }

    private static KTable<String, Release> releases(StreamsBuilder builder) {
        return builder.table("releases", Consumed.of(Release.class));
    }

    private static String describe(Install install, Release release) {
        return install.id() + ":" + (release == null ? "none" : release.name());
    }

    private static PipelineBuilder withTasks(PipelineBuilder definition) {
        return definition.topic("releases", 4).topic("installs", 4).set("num.stream.threads", 2);
    }

    private PipelineBuilder files(String releases, Function<StreamsBuilder, KStream<String, String>> join)
            throws IOException {
        Files.writeString(temp.resolve("releases.csv"), releases);
        Files.writeString(temp.resolve("installs.csv"), "id,version\na,1.0\nb,1.5\nc,2.0\nd,3.0\n");
        return Pipeline.builder("p")
                .source(
                        "releases",
                        DataFiles.mirror(temp.resolve("releases.csv")).as(CsvLines.of("version")))
                .source(
                        "installs",
                        DataFiles.mirror(temp.resolve("installs.csv")).as(CsvLines.of("id")))
                .application(
                        "a",
                        builder -> join.apply(builder.withTypes(Release.class, Install.class))
                                .to("out"))
                .set("default.dsl.store", "in_memory")
                .set("state.dir", temp.resolve("state"));
    }

    private List<String> results(PipelineBuilder definition) throws InterruptedException {
        try (Pipeline pipeline = definition.build(Embedded.on(broker))) {
            pipeline.run();
        }
        return values("out").stream().distinct().sorted().toList();
    }
}
