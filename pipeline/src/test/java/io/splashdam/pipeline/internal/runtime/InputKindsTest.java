package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.kstream.Consumed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class InputKindsTest {
    private static final Consumed<String, String> PLAIN = Consumed.of(String.class);
    private static final Consumed<String, String> TIMED = PLAIN.withTimestampExtractor((record, previous) -> 0L);

    @Test
    void applicationWithoutJoinsWaitsForNoSource() {
        InputKinds kinds =
                kinds(builder -> builder.stream("orders", TIMED).groupByKey().count(), "orders");

        assertThat(kinds.rows()).isEmpty();
        assertThat(kinds.mergedEvents()).isEmpty();
    }

    @Test
    void twoSourcesOfOneTopicAreAwaited() {
        InputKinds kinds =
                kinds(builder -> builder.stream("orders", TIMED).groupByKey().count(), "orders", "orders");

        assertThat(kinds.mergedEvents()).containsExactly("orders");
    }

    @Test
    void onlyTheRowsAreAwaitedBeforeOneStream() {
        InputKinds kinds = kinds(
                builder -> builder.stream("orders", TIMED).join(builder.table("shops", PLAIN), (a, b) -> a),
                "orders",
                "shops");

        assertThat(kinds.rows()).containsExactly("shops");
        assertThat(kinds.joinedEvents()).containsExactly("orders");
        assertThat(kinds.mergedEvents()).isEmpty();
        assertThat(kinds.movesLiveRows()).isTrue();
    }

    @Test
    void tableWithEventTimesIsMergedWithItsStream() {
        InputKinds kinds = kinds(
                builder -> builder.stream("orders", PLAIN).join(builder.table("prices", TIMED), (a, b) -> a),
                "orders",
                "prices");

        assertThat(kinds.rows()).isEmpty();
        assertThat(kinds.mergedEvents()).containsExactly("orders", "prices");
    }

    @Test
    void tableWithEventTimesIsMergedWithTheTopicsOfAPattern() {
        InputKinds kinds = kinds(
                builder -> builder.stream(Pattern.compile("orders-.*"), TIMED)
                        .join(builder.table("prices", TIMED), (a, b) -> a),
                "orders-eu",
                "prices",
                "unread");

        assertThat(kinds.mergedEvents()).containsExactly("orders-eu", "prices");
    }

    @Test
    void rowsFollowTheRowsThatTheyLookUp() {
        InputKinds kinds = kinds(InputKindsTest::twoJoins, "orders", "shops", "owners");

        assertThat(kinds.rows()).containsExactly("owners", "shops");
        assertThat(kinds.follows("shops", "owners")).isTrue();
        assertThat(kinds.follows("owners", "shops")).isFalse();
        assertThat(kinds.canMoveInTime("shops")).isTrue();
        assertThat(kinds.delayMs("shops")).isEqualTo(1);
    }

    @Test
    void rowsKeepTheirTimestampsIfTheyLookUpThoseOfAProducer() {
        InputKinds kinds = kinds(InputKindsTest::twoJoins, "orders", "shops");

        assertThat(kinds.joinedRows()).containsExactly("owners", "shops");
        assertThat(kinds.canMoveInTime("shops")).isFalse();
    }

    private static void twoJoins(StreamsBuilder builder) {
        var owners =
                builder.stream("owners", PLAIN).selectKey((id, owner) -> owner).toTable();
        var shops = builder.stream("shops", PLAIN).join(owners, (a, b) -> a).toTable();
        builder.stream("orders", TIMED).join(shops, (a, b) -> a);
    }

    private static InputKinds kinds(Consumer<StreamsBuilder> program, String... sources) {
        var builder = new StreamsBuilder();
        program.accept(builder);
        List<Part> parts = new ArrayList<>();
        parts.add(new PipelineApplication("match", StreamsConfig.of("shop-match"), builder.build()));
        for (String topic : sources) {
            parts.add(new ConnectorDefinition(
                    topic + parts.size(),
                    List.of(topic),
                    context -> (output, maxBytes) -> false,
                    null,
                    ConnectSettings.defaults()));
        }
        return new InputKinds(new PartGraph("shop", parts, List.of()));
    }
}
