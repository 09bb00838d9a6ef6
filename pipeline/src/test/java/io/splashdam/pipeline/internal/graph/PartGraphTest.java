package io.splashdam.pipeline.internal.graph;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PartGraphTest {
    private final Part source = PluginDefinition.parse("shop", "in", true, Map.of("writes", "raw"));
    private final Part clean =
            application("clean", builder -> builder.stream("raw").to("mid"));
    private final Part sum = application("sum", builder -> builder.stream("mid").to("sums"));
    private final Part totals = sink("totals", "sums");
    private final Part errors = sink("errors", "clean-errors");

    @Test
    void keysAndNamesKeepTheirStoredForm() {
        List<Part> parts = graph(totals, sum, source).parts();

        assertThat(parts).map(Part::key).containsExactly("source in", "application shop-sum", "sink totals");
        assertThat(parts).map(Part::toString).containsExactly("source.in", "app.sum", "sink.totals");
    }

    @Test
    void resultsFlowDownstreamWithoutDeadLetters() {
        PartGraph graph = graph(source, clean, sum, totals, errors);

        assertThat(graph.downstream(clean)).containsExactly(clean, sum, totals);
        assertThat(graph.upstream(errors)).containsExactly(clean, errors);
        assertThat(graph.writersOf("clean-errors")).isEmpty();
        assertThat(graph.allWritersOf("clean-errors")).containsExactly(clean);
    }

    @Test
    void writersPrecedeTheReadersOfAPattern() {
        Part all = application(
                "all", builder -> builder.stream(Pattern.compile("su.*")).to("copy"));
        PartGraph graph = graph(all, sum, clean);

        assertThat(graph.writersFirst()).containsExactly(clean, sum, all);
        assertThat(graph.hasCycle()).isFalse();
    }

    @Test
    void anApplicationThatChoosesTopicsPrecedesThoseThatDoNotFeedIt() {
        Part route = application("route", builder -> builder.stream("raw").to((key, value, context) -> "mid"));

        assertThat(graph(sum, route).writersFirst()).containsExactly(route, sum);
        assertThat(graph(sum, route).hasCycle()).isFalse();
    }

    @Test
    void onlyALoopThroughSeveralPartsIsACycle() {
        Part back = application("back", builder -> builder.stream("sums").to("mid"));
        Part again = application("again", builder -> builder.stream("jobs").to("jobs"));

        assertThat(graph(sum, back).hasCycle()).isTrue();
        assertThat(graph(again).hasCycle()).isFalse();
        assertThat(graph(again).isInLoop("jobs")).isTrue();
    }

    @Test
    void aPatternSelectsExistingTopicsButNoInternalOnes() {
        Part all = application(
                "all", builder -> builder.stream(Pattern.compile("s.*")).to("copy"));

        assertThat(all.inputs()).isEmpty();
        assertThat(all.withMatches(Set.of("sums", "raw", "shop-all-counts-changelog"))
                        .inputs())
                .containsExactly("sums");
    }

    private static PartGraph graph(Part... parts) {
        return new PartGraph("shop", List.of(parts), List.of());
    }

    private static Part sink(String name, String topic) {
        return PluginDefinition.parse("shop", name, false, Map.of("topics", topic));
    }

    private static Part application(String name, Consumer<StreamsBuilder> program) {
        var builder = new StreamsBuilder();
        program.accept(builder);
        var config = StreamsConfig.of("shop-" + name).with("errors.dead.letter.queue.topic.name", name + "-errors");
        return new PipelineApplication(name, config, builder.build());
    }
}
