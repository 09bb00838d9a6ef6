package io.splashdam.streams.corpus;

import static io.splashdam.streams.corpus.Functions.DAY;
import static io.splashdam.streams.corpus.Functions.GRACE;
import static io.splashdam.streams.corpus.Functions.GROUPED;
import static io.splashdam.streams.corpus.Functions.JOINED;
import static io.splashdam.streams.corpus.Functions.PRODUCED;
import static io.splashdam.streams.corpus.Functions.SIZE;
import static io.splashdam.streams.corpus.Functions.TEXT;
import static io.splashdam.streams.corpus.Functions.accumulate;
import static io.splashdam.streams.corpus.Functions.field;
import static io.splashdam.streams.corpus.Functions.first;
import static io.splashdam.streams.corpus.Functions.fold;
import static io.splashdam.streams.corpus.Functions.is;
import static io.splashdam.streams.corpus.Functions.label;
import static io.splashdam.streams.corpus.Functions.pair;
import static io.splashdam.streams.corpus.Functions.processor;
import static io.splashdam.streams.corpus.Functions.remember;
import static io.splashdam.streams.corpus.Functions.sourceKey;
import static io.splashdam.streams.corpus.Functions.upsert;
import static io.splashdam.streams.corpus.Functions.valueProcessor;
import static io.splashdam.streams.corpus.Graph.Output.CLOSED;
import static io.splashdam.streams.corpus.Graph.Output.LOOP;
import static io.splashdam.streams.corpus.Graph.Output.RECORDS;
import static io.splashdam.streams.corpus.Graph.Output.ROWS;
import static io.splashdam.streams.corpus.Graph.Output.UPDATES;
import static io.splashdam.streams.kstream.Suppressed.BufferConfig.unbounded;
import static io.splashdam.streams.processor.PunctuationType.STREAM_TIME;
import static io.splashdam.streams.processor.PunctuationType.WALL_CLOCK_TIME;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.kstream.Branched;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KGroupedTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Named;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Repartitioned;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.state.SessionStore;
import io.splashdam.streams.state.WindowStore;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;

/** Has the graphs of 20 products and services. Each names its repository on GitHub, and its file. */
final class ProductionPrograms {
    private ProductionPrograms() {}

    /** DependencyTrack/hyades, VulnerabilityAnalyzerTopology.java. */
    static void vulnerabilityScans(Graph g) {
        var commands = g.stream("components");
        var answers = g.builder.stream(g.output("answers", RECORDS), g.consumed());
        var tasks = commands.flatMapValues(v -> is("known", v) ? List.of(v + "+a", v + "+b") : List.of(v));
        var scanners = tasks.selectKey((k, v) -> field("package", v)).split();
        for (String scanner : List.of("a", "b")) {
            var topic = Repartitioned.with(TEXT, TEXT)
                    .withName(scanner)
                    .withNumberOfPartitions(scanner.equals("a") ? 3 : 2);
            scanners.branch(
                    (k, v) -> v.endsWith(scanner),
                    Branched.withConsumer(branch -> branch.repartition(topic)
                            .process(processor(null, (none, k, v) -> pair(v, k), (k, v) -> sourceKey(v)))
                            .to("answers", PRODUCED)));
        }
        scanners.defaultBranch(Branched.withConsumer(
                branch -> branch.map((k, v) -> KeyValue.pair(sourceKey(v), v)).to("results", PRODUCED)));
        var expected = tasks.filter((k, v) -> is("known", v))
                .processValues(valueProcessor("updates", Functions::remember, STREAM_TIME), g.store("updates"))
                .groupByKey(GROUPED)
                .aggregate(() -> "", Functions::fold, g.stored("expected"));
        answers.join(expected, Functions::pair, JOINED)
                .processValues(valueProcessor("scans", Functions::accumulate, STREAM_TIME), g.store("scans"))
                .mapValues(v -> pair(v, "done"))
                .to(g.output("results", RECORDS), PRODUCED);
    }

    /** geovistory/toolbox-streams, ProjectEntityType.java. */
    static void entityTypes(Graph g) {
        g.table("entities")
                .join(g.table("properties"), v -> field("class", v), Functions::pair, g.stored("with-property"))
                .join(g.table("statements"), v -> field(v, v), Functions::pair, g.stored("with-statement"))
                .toStream()
                .to(g.output("types", ROWS), PRODUCED);
    }

    /** geovistory/toolbox-streams, ProjectTopOutgoingStatements.java. */
    static void topStatements(Graph g) {
        var literals = g.stream("literals");
        g.table("statements")
                .leftJoin(g.table("labels"), v -> field("object", v), Functions::pair, g.stored("labeled"))
                .toStream()
                .merge(literals)
                .groupBy((k, v) -> field("subject", k), GROUPED)
                .aggregate(() -> "", (k, v, all) -> upsert(v, all), g.stored("top"))
                .toStream()
                .to(g.output("top", ROWS), PRODUCED);
    }

    /** geovistory/toolbox-streams, ProjectProperty.java. */
    static void projectProperties(Graph g) {
        var byProfile = g.stream("properties")
                .groupBy((k, v) -> field("profile", v), GROUPED)
                .aggregate(() -> "", Functions::fold, g.stored("by-profile"));
        g.stream("profiles")
                .toTable(g.stored("profiles"))
                .join(byProfile, v -> field("profile", v), Functions::pair)
                .toStream()
                .flatMap((k, v) -> v == null
                        ? List.<KeyValue<String, String>>of()
                        : List.of(KeyValue.pair(k + "a", v), KeyValue.pair(k + "b", v)))
                .process(
                        processor("seen", (seen, k, v) -> v.equals(seen.get(k)) ? null : remember(seen, k, v)),
                        g.store("seen"))
                .to(g.output("out", RECORDS), PRODUCED);
    }

    /** airyhq/airy, api/communication/Stores.java. */
    static void conversations(Graph g) {
        g.hasDefaultSerdes = true;
        var messages = g.stream("messages");
        var channels = g.stream("channels").peek((k, v) -> {}).toTable();
        var metadata =
                metadataBySubject(g).aggregate(() -> "0", Functions::add, Functions::subtract, g.stored("metadata"));
        var receipts = g.stream("receipts").mapValues(v -> pair(v, "reset"));
        var unread = messages.selectKey((k, v) -> field("conversation", v))
                .mapValues(v -> pair(v, "increment"))
                .merge(receipts)
                .groupByKey()
                .aggregate(() -> "", Functions::fold);
        unread.toStream().peek((k, v) -> {});
        var grouped = messages.toTable()
                .leftJoin(metadata, Functions::pair)
                .toStream()
                .filter((k, v) -> v != null)
                .groupBy((k, v) -> field("conversation", v));
        grouped.aggregate(() -> "", (k, v, all) -> upsert(v, all), g.stored("messages"));
        grouped.aggregate(() -> "", Functions::fold)
                .join(channels, v -> field("channel", v), Functions::pair)
                .leftJoin(metadata, Functions::pair)
                .leftJoin(unread, Functions::pair, g.stored("conversations"))
                .toStream()
                .process(processor("index", Functions::remember), g.store("index"));
    }

    /** airyhq/airy, sources/facebook/Stores.java. Sent messages and fetched metadata return to the inputs. */
    static void outboundMessages(Graph g) {
        g.hasDefaultSerdes = true;
        var channels = g.stream("channels");
        channels.toTable(g.stored("channels"));
        var connected = channels.filter((k, v) -> is("connected", v)).toTable();
        var messages =
                g.stream("messages").filter((k, v) -> is("source", v)).selectKey((k, v) -> field("conversation", v));
        var metadata = metadataBySubject(g).aggregate(() -> "0", Functions::add, Functions::subtract);
        var conversations = messages.groupByKey()
                .aggregate(() -> "", (k, v, before) -> field("channel", k))
                .join(connected, v -> v, Functions::pair);
        messages.filter((k, v) -> !v.endsWith("sent"))
                .join(conversations, Functions::pair)
                .mapValues(v -> pair(v, "sent"))
                .to(g.output("messages", RECORDS));
        conversations
                .toStream()
                .leftJoin(metadata, Functions::pair)
                .filter((k, v) -> v.endsWith("null"))
                .flatMap((k, v) -> List.of(KeyValue.pair("name-" + k, k)))
                .to(g.output("metadata", LOOP));
    }

    private static KGroupedTable<String, String> metadataBySubject(Graph g) {
        return g.table("metadata")
                .filter((k, v) -> is("relevant", v))
                .groupBy((k, v) -> KeyValue.pair(field("subject", k), v));
    }

    /** airyhq/airy, sources/twilio/EventsRouter.java. */
    static void inboundMessages(Graph g) {
        g.hasDefaultSerdes = true;
        var channels = g.stream("channels")
                .groupBy((k, v) -> field("number", v))
                .reduce((before, v) -> v)
                .filter((k, v) -> is("connected", v));
        g.stream("events")
                .map((k, v) -> KeyValue.pair(field("to", v), is("valid", v) ? v : null))
                .filter((k, v) -> v != null)
                .process(processor(null, (none, k, v) -> pair(v, k)))
                .join(channels, Functions::pair)
                .map((k, v) -> KeyValue.pair(first(v), v))
                .filter((k, v) -> v != null)
                .to(g.output("messages", RECORDS));
    }

    /** openzipkin-contrib/zipkin-storage-kafka, SpanAggregationTopology.java. */
    static void traces(Graph g) {
        g.hasStoreWithoutChangelog = true;
        var traces = g.stream("spans")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofSeconds(10)))
                .aggregate(
                        () -> "",
                        Functions::fold,
                        (k, a, b) -> a + b,
                        Materialized.<String, String, SessionStore<Bytes, byte[]>>with(TEXT, TEXT)
                                .withRetention(DAY)
                                .withLoggingDisabled())
                .suppress(Suppressed.untilWindowCloses(unbounded()))
                .toStream()
                .filter((k, v) -> v != null)
                .selectKey((k, v) -> k.key());
        traces.to(g.output("traces", CLOSED), PRODUCED);
        traces.flatMapValues(v -> List.of("a" + v, "b" + v))
                .selectKey((k, v) -> field("link", v))
                .to(g.output("links", CLOSED), PRODUCED);
    }

    /** hypertrace/hypertrace-ingester, RawSpansGrouper.java. */
    static void spanGroups(Graph g) {
        g.hasDefaultSerdes = true;
        g.stream("spans")
                .process(
                        processor("open", Functions::accumulate, WALL_CLOCK_TIME),
                        g.store("open"),
                        g.emptyStore("triggers"))
                .to(g.output("traces", RECORDS));
    }

    /** littlehorse-enterprises/littlehorse, MetricsTopology.java and the two topologies that it merges. */
    static void canaryMetrics(Graph g) {
        var beats = g.timedStream("beats");
        var latencies = beats.filter((k, v) -> is("latency", v))
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, GRACE))
                .aggregate(() -> "", Functions::fold, Materialized.with(TEXT, TEXT))
                .toStream()
                .map((k, v) -> KeyValue.pair(k.key(), v))
                .flatMap((k, v) -> List.of(KeyValue.pair(k + "-avg", v), KeyValue.pair(k + "-max", v)));
        var duplicates = beats.filter((k, v) -> !is("latency", v))
                .groupByKey()
                .count()
                .filter((k, count) -> count > 1)
                .toStream()
                .mapValues(count -> Objects.toString(count, null))
                .groupBy((k, v) -> field("server", k), GROUPED)
                .count()
                .mapValues(count -> count.toString())
                .toStream();
        latencies.merge(duplicates).toTable(g.stored("metrics"));
    }

    /** cedardevs/onestop, registry/stream/TopologyBuilders.java. No delayed publication is due in the test. */
    static void metadataRegistry(Graph g) {
        g.hasDefaultSerdes = true;
        for (String source : List.of("first", "second")) {
            g.stream(source)
                    .processValues(valueProcessor(null, (none, k, v) -> pair(v, source)))
                    .groupByKey()
                    .aggregate(() -> "", Functions::fold, g.stored(source));
        }
        var parsed = g.table("parsed", "parsed");
        Functions.Step schedule = (keys, k, v) -> {
            keys.put(k, v);
            return null;
        };
        parsed.toStream()
                .process(processor("keys", schedule, WALL_CLOCK_TIME), g.emptyStore("times"), g.store("keys"), "parsed")
                .to("parsed");
        parsed.toStream()
                .processValues(valueProcessor(null, (none, k, v) -> v != null && is("public", v) ? v : null))
                .to(g.output("published", ROWS));
    }

    /** RedHatInsights/rhsm-subscriptions, StreamTopologyProducer.java. */
    static void billableUsage(Graph g) {
        g.hasStoreWithoutChangelog = true;
        g.stream("usage")
                .groupBy((k, v) -> field("account", v), GROUPED)
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, GRACE))
                .aggregate(
                        () -> "",
                        Functions::fold,
                        Materialized.<String, String, WindowStore<Bytes, byte[]>>with(TEXT, TEXT)
                                .withLoggingDisabled())
                .suppress(Suppressed.untilWindowCloses(unbounded()))
                .toStream()
                .peek((k, v) -> {})
                .to(g.output("hourly", CLOSED));
    }

    /** RADAR-base/RADAR-Backend, PhoneUsageAggregationStream.java. */
    static void phoneUsage(Graph g) {
        g.hasDefaultSerdes = true;
        g.stream("usage")
                .groupBy((k, v) -> pair(k, is("app", v)))
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, DAY))
                .aggregate(() -> "", Functions::fold)
                .toStream()
                .map((k, v) -> KeyValue.pair(label(k), v))
                .to(g.output("daily", UPDATES));
    }

    /** ExpediaDotCom/haystack-trends, timeseries-aggregator, Streams.scala. The original uses the Processor API. */
    static void trends(Graph g) {
        var trends = g.timedStream("points").process(processor("trends", Functions::accumulate), g.store("trends"));
        trends.process(processor(null, (none, k, v) -> null));
        trends.to(g.output("tank", RECORDS), PRODUCED);
        trends.to(g.output("metrics", RECORDS), PRODUCED);
    }

    /** kestra-io/kestra, ExecutorFlowLast.java. Revisions increase, so each one replaces the row that it finds. */
    static void lastFlows(Graph g) {
        var last = g.builder.globalTable("last", g.consumed());
        var newer = g.stream("flows")
                .filter((k, v) -> v != null)
                .selectKey((k, v) -> field("flow", v))
                .leftJoin(last, (k, v) -> k, (v, previous) -> v)
                .filter((k, v) -> v != null);
        newer.flatMap((k, v) -> List.of(KeyValue.pair(field("trigger", v), (String) null)))
                .to(g.output("triggers", RECORDS), PRODUCED);
        newer.map(KeyValue::pair).to(g.output("last", RECORDS), PRODUCED);
    }

    /** Apicurio/apicurio-registry, StreamsTopologyProvider.java. One store has other keys than the input. */
    static void artifacts(Graph g) {
        Functions.Step index = (ids, k, v) -> remember(ids, v, accumulate(ids, k, v));
        g.stream("requests").process(processor("ids", index), g.emptyStore("artifacts"), g.store("ids"));
    }

    /** strimzi/strimzi-kafka-operator, TopicStoreTopologyProvider.java. */
    static void topicStore(Graph g) {
        Functions.Step command = (topics, k, v) -> is("update", v) ? accumulate(topics, k, v) : topics.delete(k);
        g.stream("commands").process(processor("topics", command), g.store("topics"));
    }

    /** usdot-jpo-ode/jpo-conflictmonitor, MapValidationTopology.java, without its plug-ins. */
    static void broadcastRates(Graph g) {
        Produced<String, String> byIntersection =
                Produced.with(TEXT, TEXT, (topic, k, v, count) -> Optional.of(Set.of(k.length() % count)));
        var maps = g.timedStream("maps");
        maps.filter((k, v) -> !is("valid", v)).map(KeyValue::pair).to(g.output("invalid", RECORDS), byIntersection);
        maps.process(processor("latest", Functions::remember, WALL_CLOCK_TIME), g.store("latest"))
                .to("rates", byIntersection);
        maps.mapValues(v -> 1)
                .groupByKey(Grouped.with(TEXT, Serdes.Integer()))
                .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, GRACE).advanceBy(SIZE.dividedBy(2)))
                .count()
                .suppress(Suppressed.untilWindowCloses(unbounded()))
                .toStream()
                .filter((k, count) -> count != 2)
                .map((k, count) -> KeyValue.pair(k.key(), pair(label(k), count)))
                .to(g.output("rates", CLOSED), byIntersection);
    }

    /** navikt/paw-arbeidssoekerregisteret-monorepo-intern, hendelseprosessor, Topology.kt. */
    static void jobSeekers(Graph g) {
        g.hasDefaultSerdes = true;
        String periods = g.output("periods", RECORDS);
        String details = g.output("details", RECORDS);
        g.stream("events")
                .process(processor("state", (state, k, v) -> pair(v, state.get(k))), g.store("state"))
                .filter((k, v) -> is("new", v))
                .mapValues((k, v) -> fold(k, v, ""))
                .process(processor("state", Functions::remember), "state")
                .flatMapValues(v -> List.of(v, pair(v, details)))
                .to((k, v, context) -> v.endsWith(details) ? details : periods);
    }

    /** bzkf/obds-to-fhir, ObdsProcessor.java. Its second table is bound to the observations that it writes. */
    static void cancerReports(Graph g) {
        var reports = g.table("reports");
        var observations = g.builder.table("observations", g.consumed());
        var patients = reports.filter((k, v) -> is("supported", v))
                .groupBy((k, v) -> KeyValue.pair(field("patient", k), v), GROUPED)
                .aggregate(() -> "0", Functions::add, Functions::subtract, Materialized.with(TEXT, TEXT))
                .toStream()
                .split(Named.as("out-"))
                .branch((k, v) -> v != null, Branched.as("all"))
                .noDefaultBranch()
                .get("out-all");
        for (String topic : List.of("medications", "observations", "procedures")) {
            patients.mapValues(v -> pair(v, topic))
                    .filter((k, v) -> is(topic, v))
                    .to(g.output(topic, RECORDS), PRODUCED);
        }
        patients.leftJoin(observations, Functions::pair)
                .mapValues(v -> pair(v, "condition"))
                .filter((k, v) -> v != null)
                .to(g.output("conditions", RECORDS), PRODUCED);
    }
}
