package io.splashdam.streams.corpus;

import static io.splashdam.streams.corpus.Functions.DAY;
import static io.splashdam.streams.corpus.Functions.GRACE;
import static io.splashdam.streams.corpus.Functions.GROUPED;
import static io.splashdam.streams.corpus.Functions.JOINED;
import static io.splashdam.streams.corpus.Functions.PRODUCED;
import static io.splashdam.streams.corpus.Functions.SIZE;
import static io.splashdam.streams.corpus.Functions.STREAMS;
import static io.splashdam.streams.corpus.Functions.TEXT;
import static io.splashdam.streams.corpus.Functions.WINDOWED;
import static io.splashdam.streams.corpus.Functions.field;
import static io.splashdam.streams.corpus.Functions.first;
import static io.splashdam.streams.corpus.Functions.is;
import static io.splashdam.streams.corpus.Functions.label;
import static io.splashdam.streams.corpus.Functions.pair;
import static io.splashdam.streams.corpus.Functions.processor;
import static io.splashdam.streams.corpus.Functions.remove;
import static io.splashdam.streams.corpus.Functions.sourceKey;
import static io.splashdam.streams.corpus.Functions.upsert;
import static io.splashdam.streams.corpus.Functions.valueProcessor;
import static io.splashdam.streams.corpus.Graph.Output.CLOSED;
import static io.splashdam.streams.corpus.Graph.Output.DISTINCT;
import static io.splashdam.streams.corpus.Graph.Output.RECORDS;
import static io.splashdam.streams.corpus.Graph.Output.ROWS;
import static io.splashdam.streams.corpus.Graph.Output.UPDATES;
import static io.splashdam.streams.kstream.Suppressed.BufferConfig.unbounded;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.serialization.Serdes;

/** Has the graphs of 20 examples, libraries and benchmarks. Each names its repository on GitHub, and its file. */
final class ExamplePrograms {
    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceAndGrace(SIZE, DAY);
    private static final SessionWindows SESSIONS = SessionWindows.ofInactivityGapAndGrace(SIZE, DAY);

    private ExamplePrograms() {}

    /** confluentinc/kafka-streams-examples, ValidationsAggregatorService.java. Decided orders return to the input. */
    static void orderValidations(Graph g) {
        var validations = g.stream("validations");
        var created = g.stream("orders").filter((k, v) -> v.equals(first(v)));
        validations
                .groupByKey(GROUPED)
                .windowedBy(SESSIONS)
                .aggregate(
                        () -> 0L,
                        (k, v, n) -> is("pass", v) ? n + 1 : n,
                        (k, a, b) -> a + b,
                        Materialized.with(null, Serdes.Long()))
                .toStream((k, n) -> k.key())
                .filter((k, n) -> n != null && n >= 2)
                .join(created, Functions::pair, NEAR, StreamJoined.with(TEXT, Serdes.Long(), TEXT))
                .to("orders", PRODUCED);
        validations
                .filter((k, v) -> !is("pass", v))
                .join(created, Functions::pair, NEAR, STREAMS)
                .groupByKey(GROUPED)
                .reduce((earliest, v) -> earliest)
                .toStream()
                .to(g.output("orders", DISTINCT), PRODUCED);
    }

    /** confluentinc/kafka-streams-examples, InventoryService.java. */
    static void inventory(Graph g) {
        g.stream("orders")
                .selectKey((k, v) -> field("product", v))
                .filter((k, v) -> is("created", v))
                .join(g.table("stock"), Functions::pair, JOINED)
                .process(processor("reserved", Functions::accumulate, (k, v) -> sourceKey(v)), g.store("reserved"))
                .to(g.output("validations", RECORDS), PRODUCED);
    }

    /** confluentinc/kafka-streams-examples, EmailService.java. */
    static void emails(Graph g) {
        g.stream("orders")
                .join(g.stream("payments").selectKey((k, v) -> field("order", v)), Functions::pair, NEAR, STREAMS)
                .join(g.globalTable("customers"), (k, v) -> field("customer", v), Functions::pair)
                .to(g.output("emails", RECORDS), PRODUCED);
    }

    /** confluentinc/kafka-streams-examples, FraudService.java. */
    static void fraud(Graph g) {
        String out = g.output("validations", RECORDS);
        g.stream("orders")
                .filter((k, v) -> is("created", v))
                .groupBy((k, v) -> field("customer", v), GROUPED)
                .windowedBy(SESSIONS)
                .aggregate(() -> "", Functions::fold, (k, a, b) -> a + b, Materialized.with(null, TEXT))
                .toStream((k, v) -> k.key())
                .filter((k, v) -> v != null)
                .selectKey((k, v) -> sourceKey(v))
                .split()
                .branch(
                        (k, v) -> is("small", v),
                        Branched.withConsumer(
                                small -> small.mapValues(v -> pair(v, "pass")).to(out, PRODUCED)))
                .defaultBranch(Branched.withConsumer(
                        large -> large.mapValues(v -> pair(v, "fail")).to(out, PRODUCED)));
    }

    /** confluentinc/kafka-streams-examples, TopArticlesLambdaExample.java. */
    static void topArticles(Graph g) {
        g.hasDefaultSerdes = true;
        g.stream("views")
                .filter((k, v) -> is("article", v))
                .map((k, v) -> KeyValue.pair(field("page", v), v))
                .groupByKey(GROUPED)
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, DAY))
                .count()
                .groupBy(
                        (k, n) ->
                                KeyValue.pair(new Windowed<>(field("industry", k.key()), k.window()), pair(k.key(), n)),
                        Grouped.with(WINDOWED, TEXT))
                .aggregate(
                        () -> "",
                        (k, v, all) -> upsert(v, all),
                        (k, v, all) -> remove(v, all),
                        Materialized.with(WINDOWED, TEXT))
                .mapValues(v -> pair(v, "top"))
                .toStream()
                .to(g.output("top", ROWS), Produced.with(WINDOWED, TEXT));
    }

    /** confluentinc/kafka-streams-examples, KafkaMusicExample.java. */
    static void musicCharts(Graph g) {
        var plays = g.stream("plays")
                .filter((k, v) -> is("long", v))
                .map((k, v) -> KeyValue.pair(field("song", v), v))
                .leftJoin(g.table("songs", "songs"), (play, song) -> song, JOINED)
                .groupBy((k, song) -> song, GROUPED)
                .count();
        plays.groupBy((song, n) -> KeyValue.pair(field("genre", song), pair(song, n)), GROUPED)
                .aggregate(
                        () -> "", (k, v, all) -> upsert(v, all), (k, v, all) -> remove(v, all), g.stored("by-genre"));
        plays.groupBy((song, n) -> KeyValue.pair("all", pair(song, n)), GROUPED)
                .aggregate(() -> "", (k, v, all) -> upsert(v, all), (k, v, all) -> remove(v, all), g.stored("overall"));
    }

    /** apache/kafka, PageViewUntypedDemo.java. */
    static void pageViews(Graph g) {
        g.timedStream("views")
                .leftJoin(g.table("users").mapValues(v -> field("region", v)), (v, region) -> pair(region, v))
                .map((k, v) -> KeyValue.pair(first(v), v))
                .groupByKey(GROUPED)
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, DAY).advanceBy(SIZE.dividedBy(4)))
                .count()
                .toStream()
                .map((k, n) -> KeyValue.pair(label(k), n.toString()))
                .to(g.output("by-region", UPDATES), PRODUCED);
    }

    /** debezium/debezium-examples, kstreams-fk-join, TopologyProducer.java. */
    static void customerAddresses(Graph g) {
        g.table("addresses")
                .join(g.table("customers"), v -> field("customer", v), Functions::pair, Materialized.with(TEXT, TEXT))
                .groupBy((k, v) -> KeyValue.pair(field("customer", v), v), GROUPED)
                .aggregate(() -> "0", Functions::add, Functions::subtract, Materialized.with(TEXT, TEXT))
                .toStream()
                .to(g.output("out", ROWS), PRODUCED);
    }

    /** quarkusio/quarkus-quickstarts, kafka-streams-quickstart, TopologyProducer.java. */
    static void weatherStations(Graph g) {
        var stations = g.globalTable("stations");
        g.stream("temperatures")
                .join(stations, (k, v) -> k, Functions::pair)
                .groupByKey()
                .aggregate(() -> "", Functions::fold, g.stored("by-station"))
                .toStream()
                .to(g.output("out", ROWS), PRODUCED);
    }

    /** mitch-seymour/mastering-kafka-streams-and-ksqldb, PatientMonitoringTopology.java. */
    static void patientAlerts(Graph g) {
        var pulses = g.timedStream("pulses");
        var fevers = g.timedStream("temperatures").filter((k, v) -> is("high", v));
        pulses.groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofSeconds(60), Duration.ofSeconds(5)))
                .count()
                .suppress(Suppressed.untilWindowCloses(unbounded()))
                .toStream()
                .filter((k, n) -> n > 1)
                .map((k, n) -> KeyValue.pair(k.key(), n))
                .join(
                        fevers,
                        Functions::pair,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofSeconds(60), Duration.ofSeconds(10)),
                        StreamJoined.with(TEXT, Serdes.Long(), TEXT))
                .to(g.output("alerts", CLOSED), PRODUCED);
    }

    /** mitch-seymour/mastering-kafka-streams-and-ksqldb, LeaderboardTopology.java. */
    static void leaderboard(Graph g) {
        g.stream("scores")
                .selectKey((k, v) -> field("player", v))
                .join(g.table("players"), Functions::pair, JOINED)
                .join(g.globalTable("games"), (k, v) -> field("game", v), Functions::pair)
                .groupBy((k, v) -> field("game", v), GROUPED)
                .aggregate(() -> "", Functions::fold, g.stored("boards"))
                .toStream()
                .to(g.output("high-scores", ROWS));
    }

    /** simplesteph/kafka-streams-course, FavouriteColourApp.java. */
    static void favoriteColors(Graph g) {
        g.hasDefaultSerdes = true;
        g.stream("lines")
                .filter((k, v) -> is("valid", v))
                .selectKey((k, v) -> field("user", v))
                .mapValues(v -> field("color", v))
                .filter((k, v) -> is("allowed", v))
                .to(g.output("by-user", RECORDS));
        g.builder
                .table("by-user", g.consumed())
                .groupBy((k, v) -> KeyValue.pair(v, v))
                .count()
                .toStream()
                .to(g.output("counts", ROWS), Produced.with(TEXT, Serdes.Long()));
    }

    /** piomin/sample-spring-kafka-microservices, OrderApp.java. */
    static void orderSaga(Graph g) {
        g.hasDefaultSerdes = true;
        g.stream("payments")
                .join(g.stream("stock"), Functions::pair, NEAR, STREAMS)
                .to(g.output("orders", RECORDS));
        g.builder.stream("orders", g.consumed()).toTable(g.stored("orders"));
    }

    /** bbejeck/kafka-streams-in-action, CountingWindowingAndKtableJoinExample.java. */
    static void tradesAndNews(Graph g) {
        g.hasDefaultSerdes = true;
        g.timedStream("trades")
                .groupBy((k, v) -> field("customer", v), GROUPED)
                .windowedBy(SESSIONS)
                .count()
                .toStream()
                .map((k, n) -> KeyValue.pair(field("industry", k.key()), pair(label(k), n)))
                .leftJoin(g.table("news"), Functions::pair, JOINED)
                .to(g.output("out", RECORDS));
    }

    /** kineticedge/kafka-streams-dashboards, Streams.java. */
    static void pickupOrders(Graph g) {
        g.hasDefaultSerdes = true;
        var shops = g.globalTable("shops");
        var users = g.table("users", "users");
        var products = g.table("products", "products");
        g.stream("purchases")
                .processValues(valueProcessor(null, (none, k, v) -> v))
                .selectKey((k, v) -> field("user", v))
                .join(users, Functions::pair)
                .join(shops, (k, v) -> field("shop", v), Functions::pair)
                .flatMap((k, v) -> List.of(KeyValue.pair(field("a", v), v), KeyValue.pair(field("b", v), v)))
                .join(products, Functions::pair)
                .groupBy((k, v) -> first(v))
                .reduce((a, b) -> a + " " + b, g.stored("orders"))
                .filter((k, v) -> v.contains(" "))
                .toStream()
                .to(g.output("pickups", ROWS));
        g.builder.stream("pickups").peek((k, v) -> {});
    }

    /** confluentinc/tutorials, CogroupingStreams.java. */
    static void logins(Graph g) {
        g.stream("one")
                .groupByKey()
                .<String>cogroup(Functions::fold)
                .cogroup(g.stream("two").groupByKey(), Functions::fold)
                .cogroup(g.stream("three").groupByKey(), Functions::fold)
                .aggregate(() -> "", Materialized.with(TEXT, TEXT))
                .toStream()
                .to(g.output("out", ROWS), PRODUCED);
    }

    /** cau-se/theodolite, uc4-kstreams, TopologyBuilder.java. Sums return as input, but have no parents here. */
    static void sensorGroups(Graph g) {
        var parents = g.stream("configuration")
                .filter((k, v) -> is("changed", v))
                .mapValues(v -> pair(v, "parsed"))
                .process(processor("registry", Functions::remember, (k, v) -> field("sensor", v)), g.store("registry"))
                .groupByKey(GROUPED)
                .aggregate(() -> "", (k, v, before) -> "g" + field("parent", v), Materialized.with(TEXT, TEXT));
        var sums = g.stream("measurements")
                .merge(g.builder.stream("feedback", g.consumed()).mapValues(v -> pair(v, "sum")))
                .groupByKey(GROUPED)
                .reduce((before, v) -> v, Materialized.with(TEXT, TEXT))
                .join(parents, (v, parent) -> pair(parent, v))
                .toStream()
                .process(processor("parents", Functions::remember, (k, v) -> pair(first(v), k)), g.store("parents"))
                .groupByKey(GROUPED)
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, GRACE))
                .reduce((before, v) -> v, Materialized.with(TEXT, TEXT))
                .groupBy(
                        (k, v) -> KeyValue.pair(new Windowed<>(first(k.key()), k.window()), v),
                        Grouped.with(WINDOWED, TEXT))
                .aggregate(() -> "0", Functions::add, Functions::subtract, Materialized.with(WINDOWED, TEXT))
                .filter((k, v) -> !v.equals("0"));
        sums.toStream()
                .filter((k, v) -> v != null)
                .selectKey((k, v) -> k.key())
                .to(g.output("feedback", RECORDS), PRODUCED);
        sums.suppress(Suppressed.untilTimeLimit(SIZE, unbounded()))
                .toStream()
                .filter((k, v) -> v != null)
                .selectKey((k, v) -> k.key())
                .to(g.output("sums", CLOSED), PRODUCED);
    }

    /** simplesourcing/simplesource, ResultDistributor.java. */
    static void commandResponses(Graph g) {
        String near = g.output("near", RECORDS);
        String far = g.output("far", RECORDS);
        g.stream("results")
                .selectKey((k, v) -> field("command", v))
                .join(g.stream("clients"), (v, client) -> pair(client, v), NEAR, STREAMS)
                .map((k, v) -> KeyValue.pair(pair(is("near", v) ? near : far, k), v))
                .to((k, v, context) -> first(k), PRODUCED);
    }

    /** twiechert/kafka-streams-linearroad, LatestAverageVelocityStreamBuilder.java. */
    static void averageSpeeds(Graph g) {
        g.timedStream("positions")
                .mapValues(v -> pair(v, "speed"))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, DAY).advanceBy(SIZE.dividedBy(5)))
                .aggregate(() -> "", Functions::fold, Materialized.with(TEXT, TEXT))
                .toStream()
                .map((k, v) -> KeyValue.pair(k.key(), v))
                .to(g.output("speeds", UPDATES), PRODUCED);
    }

    /** loicgreffier/spring-boot-kafka-quickstarts, kafka-streams-outer-join-stream-stream, KafkaStreamsTopology.java. */
    static void namesakes(Graph g) {
        var others = g.stream("others").selectKey((k, v) -> field("name", v));
        g.stream("persons")
                .selectKey((k, v) -> field("name", v))
                .outerJoin(others, Functions::pair, JoinWindows.ofTimeDifferenceAndGrace(SIZE, GRACE), STREAMS)
                .to(g.output("pairs", CLOSED), PRODUCED);
    }
}
