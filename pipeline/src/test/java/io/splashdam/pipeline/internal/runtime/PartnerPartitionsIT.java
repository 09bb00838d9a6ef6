package io.splashdam.pipeline.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.pipeline.internal.graph.TopicDefinition;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Repartitioned;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a new topic gets the partitions of the topic that it is joined with, however that is reached
 * (docs/internals/design/exchange.md).
 */
@Timeout(120)
class PartnerPartitionsIT {
    private static final Serde<String> TEXT = Serdes.String();

    private final Splashdam splashdam = Splashdam.inMemory(Map.of("group.initial.rebalance.delay.ms", "0"));
    private final LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
    private final String bootstrap = splashdam.listen(0);

    @TempDir
    Path temp;

    PartnerPartitionsIT() {
        splashdam.client().createTopic("events", 8, Map.of());
    }

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void theStateOfALookupBehindARepartitioningHasEightTasks() throws Exception {
        PipelineBuilder pipeline =
                pipeline().application("join", builder -> lookUp(byShop(builder, "events"), builder));
        run(pipeline, overTcp());
        try (var shops = TopicWriter.of(splashdam, "shops", TEXT, TEXT);
                var events = TopicWriter.of(splashdam, "events", TEXT, TEXT)) {
            IntStream.range(0, 20).forEach(shop -> shops.write("shop" + shop, "city", 1));
            IntStream.range(0, 20).forEach(shop -> events.write("event" + shop, "shop" + shop, 2));
        }

        try (Pipeline running = pipeline.build(overTcp())) {
            assertThat(running.plan().applications().get(0).toString()).contains("8 tasks");
            running.run();
        }

        assertThat(log.partitionCount("shops")).isEqualTo(8);
        assertThat(TopicReader.latest(splashdam, "results", TEXT, TEXT)).hasSize(20);
    }

    @Test
    void thePartnerIsReachedThroughAnAggregation() {
        Consumer<StreamsBuilder> join = builder -> byShop(builder, "events")
                .groupByKey()
                .reduce(String::concat)
                .join(builder.<String, String>table("shops"), String::concat)
                .toStream()
                .to("results");

        assertThat(planned("shops", List.of(join))).isEqualTo(8);
    }

    @Test
    void thePartnerIsReachedThroughAForeignKey() {
        Consumer<StreamsBuilder> join = builder -> builder.<String, String>table("events")
                .join(builder.<String, String>table("shops"), event -> event, String::concat, Materialized.as("joined"))
                .toStream()
                .to("results");

        assertThat(planned("shops", List.of(join))).isEqualTo(8);
    }

    @Test
    void thePartnerIsReachedThroughAnotherApplication() {
        List<Consumer<StreamsBuilder>> applications = List.of(
                builder -> lookUp(byShop(builder, "clean"), builder),
                builder -> builder.stream("events").to("clean"));

        assertThat(planned("shops", applications)).isEqualTo(8);
    }

    @Test
    void aLookupThatAnApplicationWritesDoesNotNarrowItsPartner() {
        splashdam.client().createTopic("export", 1, Map.of());
        List<Consumer<StreamsBuilder>> applications = List.of(
                builder -> builder.stream("export").to("shops"),
                builder -> builder.stream("events").to("clean"),
                builder -> lookUp(builder.stream("clean"), builder));

        assertThat(planned("shops", applications)).isEqualTo(8);
        assertThat(planned("clean", applications)).isEqualTo(8);
    }

    @Test
    void aRepartitioningPassesOnItsOwnNumber() {
        splashdam.client().createTopic("wide", 200, Map.of());
        Consumer<StreamsBuilder> ofWide = builder -> lookUp(byShop(builder, "wide"), builder);
        Consumer<StreamsBuilder> ofThree = builder -> lookUp(
                builder.<String, String>stream("events")
                        .repartition(Repartitioned.numberOfPartitions(3))
                        .selectKey((id, shop) -> shop),
                builder);

        assertThat(planned("shops", List.of(ofWide))).isEqualTo(32);
        assertThat(planned("shops", List.of(ofThree))).isEqualTo(3);
    }

    @Test
    void aPartnerThatIsRepartitionedFromOnePartitionLeavesTheChoiceToTheBrokers() {
        splashdam.client().createTopic("export", 1, Map.of());
        Consumer<StreamsBuilder> join = builder -> lookUp(byShop(builder, "export"), builder);

        assertThat(planned("shops", List.of(join))).isEqualTo(-1);
    }

    @Test
    void oneEmbeddedThreadKeepsItsStateInOneTask() throws Exception {
        run(
                pipeline().application("join", builder -> lookUp(byShop(builder, "events"), builder)),
                Embedded.on(splashdam));

        assertThat(log.partitionCount("shops")).isEqualTo(1);
    }

    private PipelineBuilder pipeline() {
        return Pipeline.builder("p")
                .set("default.key.serde", TEXT)
                .set("default.value.serde", TEXT)
                .set("default.dsl.store", "in_memory")
                .set("create.missing.topics", true)
                .set("state.dir", temp);
    }

    private static KStream<String, String> byShop(StreamsBuilder builder, String topic) {
        return builder.<String, String>stream(topic).selectKey((id, shop) -> shop);
    }

    private static void lookUp(KStream<String, String> events, StreamsBuilder builder) {
        events.join(builder.<String, String>table("shops"), String::concat).to("results");
    }

    private LogConnection overTcp() {
        return LogConnection.to(bootstrap, Map.of());
    }

    private static void run(PipelineBuilder definition, LogConnection connection) throws InterruptedException {
        try (Pipeline pipeline = definition.build(connection)) {
            pipeline.run();
        }
    }

    /** Returns the partitions that a start on a cluster gives to a new topic, or -1 for the default of the brokers. */
    private int planned(String topic, List<Consumer<StreamsBuilder>> applications) {
        List<Part> parts = new ArrayList<>();
        for (Consumer<StreamsBuilder> application : applications) {
            var builder = new StreamsBuilder();
            application.accept(builder);
            String name = "app" + parts.size();
            var config = StreamsConfig.of(name)
                    .with("create.missing.topics", true)
                    .with("tasks.follow.threads", true)
                    .with("default.key.serde", TEXT)
                    .with("default.value.serde", TEXT);
            parts.add(new PipelineApplication(name, config, builder.build()));
        }
        try (LogClient remote = overTcp().unwrap(LogClient.class)) {
            return TopicPlan.missingTopics(new PartGraph("p", parts, List.of()), remote).stream()
                    .filter(each -> each.name().equals(topic))
                    .mapToInt(TopicDefinition::partitions)
                    .findFirst()
                    .orElseThrow();
        }
    }
}
