package io.splashdam.streams.picture;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.graph.LayeredLayout;
import io.splashdam.broker.graph.LayeredLayout.Path;
import io.splashdam.broker.graph.LayeredLayout.Point;
import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.TimeWindows;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import javax.xml.parsers.DocumentBuilderFactory;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.w3c.dom.Document;

class TopologyPictureTest {
    private static final Consumed<String, String> TEXT = Consumed.with(Serdes.String(), Serdes.String());
    private static final Produced<String, String> AS_TEXT = Produced.with(Serdes.String(), Serdes.String());

    static Topology orders() {
        StreamsBuilder builder = new StreamsBuilder();
        KTable<String, String> customers = builder.table("customers", TEXT, Materialized.as("customers-store"));
        KStream<String, String> orders = builder.stream("orders", TEXT);
        Map<String, KStream<String, String>> split = orders.filter((k, v) -> v != null, Named.as("whole"))
                .split(Named.as("by-kind-"))
                .branch((k, v) -> v.startsWith("r"), Branched.as("retail"))
                .branch((k, v) -> v.startsWith("w"), Branched.as("wholesale"))
                .defaultBranch(Branched.as("odd"));
        split.get("by-kind-odd").to("odd-orders", AS_TEXT);
        KStream<String, String> enriched = split.get("by-kind-retail")
                .join(
                        customers,
                        (order, customer) -> order + customer,
                        Joined.with(Serdes.String(), Serdes.String(), Serdes.String()))
                .merge(split.get("by-kind-wholesale").mapValues(v -> v.trim()))
                .peek((k, v) -> {});
        enriched.to("enriched", AS_TEXT);
        enriched.map((k, v) -> KeyValue.pair(v.substring(0, 1), v))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .windowedBy(TimeWindows.ofSizeWithNoGrace(Duration.ofMinutes(1)))
                .count(Materialized.as("per-minute"))
                .toStream((window, count) -> window.key())
                .mapValues(Object::toString)
                .to("per-minute-counts", AS_TEXT);
        enriched.selectKey((k, v) -> v)
                .groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                .reduce((a, b) -> b, Materialized.as("latest"))
                .filter((k, v) -> !v.isEmpty())
                .mapValues(v -> v + "!")
                .toStream()
                .flatMapValues(v -> List.of(v, v))
                .to("latest-orders", AS_TEXT);
        return builder.build();
    }

    private static Topology random(long seed) {
        Random random = new Random(seed);
        StreamsBuilder builder = new StreamsBuilder();
        List<KStream<String, String>> streams = new ArrayList<>();
        streams.add(builder.stream("in-0", TEXT));
        for (int i = 1; i < 30; i++) {
            KStream<String, String> from = streams.get(random.nextInt(streams.size()));
            streams.add(
                    switch (random.nextInt(6)) {
                        case 0 -> builder.stream("in-" + i, TEXT);
                        case 1 -> from.merge(streams.get(random.nextInt(streams.size())));
                        case 2 -> from.selectKey((k, v) -> v).repartition();
                        case 3 ->
                            from.groupByKey(Grouped.with(Serdes.String(), Serdes.String()))
                                    .reduce((a, b) -> b)
                                    .toStream();
                        default -> from.filter((k, v) -> true);
                    });
        }
        streams.forEach(stream -> stream.to("out-" + random.nextInt(4), AS_TEXT));
        return builder.build();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void nothingOverlapsAndEveryLineLeadsDown(long seed) {
        LayeredLayout layeredLayout = Svg.layout(Diagram.of(random(seed).unwrap(ProcessorTopology.class)));

        assertThat(layeredLayout.boxes()).hasSizeGreaterThan(30);
        for (Point one : layeredLayout.boxes()) {
            for (Point other : layeredLayout.boxes()) {
                assertThat(one == other || areApart(one, other)).isTrue();
            }
        }
        for (Path path : layeredLayout.paths()) {
            for (int i = 1; i < path.points().size(); i++) {
                assertThat(path.points().get(i).y())
                        .isGreaterThan(path.points().get(i - 1).y());
            }
        }
    }

    private static boolean areApart(Point one, Point other) {
        return Math.abs(one.x() - other.x()) >= (one.width() + other.width()) / 2
                || Math.abs(one.y() - other.y()) >= (one.height() + other.height()) / 2;
    }

    @Test
    void everyTopicOperatorAndStoreIsInTheSvg() throws Exception {
        String svg =
                TopologyPicture.of(orders().unwrap(ProcessorTopology.class)).toSvg();

        Document document = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(svg.getBytes(StandardCharsets.UTF_8)));
        String text = document.getDocumentElement().getTextContent();
        assertThat(text)
                .contains("orders", "customers", "odd-orders", "per-minute-counts", "latest-orders")
                .contains("whole", "by-kind-", "KSTREAM-MERGE-", "repartition", "sub-topology 2")
                .contains("⛁ customers-store", "⛁ per-minute", "⛁ latest");
    }

    @Test
    void mermaidGroupsWhatRunsInOneTask() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", TEXT)
                .filter((k, v) -> true, Named.as("sift"))
                .groupBy(
                        (k, v) -> v,
                        Grouped.<String, String>as("by-value")
                                .withKeySerde(Serdes.String())
                                .withValueSerde(Serdes.String()))
                .count(Materialized.as("counts"));

        assertThat(TopologyPicture.of(builder.build().unwrap(ProcessorTopology.class))
                        .toMermaid())
                .isEqualTo("""
            flowchart TD
              n4[/"repartition<br/><small>by-value</small>"/]
              n5(["in"])
              subgraph part0["sub-topology 0"]
                n0["sift"]
                n1["by-value"]
                n2["by-value-repartition-filter"]
              end
              subgraph part1["sub-topology 1"]
                n3["aggregate 3<br/><small>counts</small>"]
              end
              n0 --> n1
              n1 --> n2
              n2 --> n4
              n5 --> n0
              n4 --> n3
            """);
    }

    @Test
    void topicInACycleIsDrawnTwice() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("circle", TEXT).filter((k, v) -> v != null).to("circle", AS_TEXT);

        Diagram diagram = Diagram.of(builder.build().unwrap(ProcessorTopology.class));

        assertThat(diagram.boxes()).extracting(Diagram.Box::label).containsExactly("filter 1", "circle", "circle");
        assertThat(diagram.lines()).containsExactly(new LayeredLayout.Line(0, 1), new LayeredLayout.Line(2, 0));
    }
}
