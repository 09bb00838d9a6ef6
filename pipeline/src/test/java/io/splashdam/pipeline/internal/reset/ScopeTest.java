package io.splashdam.pipeline.internal.reset;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks which topics and parts a reset claims. */
class ScopeTest {
    private static final Part SOURCE = PluginDefinition.parse("p", "in", true, Map.of("writes", "raw"));
    private static final Part CLEAN = application("clean", "raw", "mid");
    private static final Part SUM = application("sum", "mid", "sums");
    private static final Part ARCHIVE = PluginDefinition.parse("p", "archive", false, Map.of("topics", "raw"));

    @Test
    void anEmptiedTopicResetsItsWritersAndReaders() {
        Scope scope = Scope.of(graph(SOURCE, CLEAN, SUM, ARCHIVE), List.of(SUM), Set.of("mid", "sums"));

        assertThat(scope.parts()).containsExactly(CLEAN, SUM);
        assertThat(List.of("raw", "mid", "sums", "bad"))
                .filteredOn(scope::isWrittenAgain)
                .as("the dead letters")
                .containsExactly("bad");
    }

    @Test
    void theTopicsOfLoopsAndSourcesMayHaveInput() {
        PartGraph graph = graph(SOURCE, SUM, application("back", "sums", "mid"));

        assertThat(List.of("raw", "mid", "sums", "other"))
                .filteredOn(graph::mayHaveInput)
                .containsExactly("raw", "mid", "sums");
    }

    @Test
    void anApplicationDoesNotClaimTheTopicsOfOneWithALongerOrShorterId() {
        Set<String> topics = Set.of(
                "a-x-changelog",
                "a-page-views-rehash-repartition",
                "a-KSTREAM-MAP-0000000001-repartition",
                "a-store-definitions",
                "a-b-own-changelog",
                "a-b-x-changelog",
                "a-b-y-changelog",
                "a-b-store-definitions",
                "a-c-x-changelog",
                "a-out");
        Map<String, Set<String>> claims = Map.of("a", Set.of("a-b-own-changelog"), "a-b", Set.of("a-b-x-changelog"));

        InternalTopics shorter =
                InternalTopics.of("a", false, topics, claims.keySet(), id -> claims.getOrDefault(id, Set.of()));
        InternalTopics longer =
                InternalTopics.of("a-b", false, topics, claims.keySet(), id -> claims.getOrDefault(id, Set.of()));

        assertThat(shorter.own())
                .containsExactlyInAnyOrder(
                        "a-page-views-rehash-repartition",
                        "a-KSTREAM-MAP-0000000001-repartition",
                        "a-store-definitions",
                        "a-b-own-changelog");
        assertThat(shorter.doubtful()).containsExactly("a-b-y-changelog", "a-c-x-changelog", "a-x-changelog");
        assertThat(longer.own()).containsExactly("a-b-store-definitions", "a-b-x-changelog");
        assertThat(longer.doubtful()).containsExactly("a-b-y-changelog");
    }

    @Test
    void aChangelogIsClaimedByItsNameOnlyIfTheStoresAreUnknown() {
        Set<String> topics = Set.of("orders-db-changelog");

        assertThat(InternalTopics.of("orders", false, topics, Set.of(), id -> Set.of())
                        .own())
                .isEqualTo(topics);
        assertThat(InternalTopics.of("orders", true, topics, Set.of(), id -> Set.of())
                        .doubtful())
                .isEqualTo(topics);
    }

    private static PartGraph graph(Part... parts) {
        return new PartGraph("p", List.of(parts), List.of());
    }

    private static Part application(String id, String input, String output) {
        var builder = new StreamsBuilder();
        builder.stream(input).to(output);
        return new PipelineApplication(
                id, StreamsConfig.of(id).with("errors.dead.letter.queue.topic.name", "bad"), builder.build());
    }
}
