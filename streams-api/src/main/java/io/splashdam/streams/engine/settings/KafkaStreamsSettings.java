package io.splashdam.streams.engine.settings;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.engine.topology.Profile;
import io.splashdam.streams.errors.DefaultProductionExceptionHandler;
import io.splashdam.streams.errors.LogAndFailExceptionHandler;
import io.splashdam.streams.errors.LogAndFailProcessingExceptionHandler;
import io.splashdam.streams.processor.FailOnInvalidTimestamp;
import io.splashdam.streams.processor.internals.DefaultKafkaClientSupplier;
import io.splashdam.streams.processor.internals.NoOpProcessorWrapper;
import io.splashdam.streams.state.BuiltInDslStoreSuppliers;
import java.nio.file.Path;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;

/** Defines the settings of Kafka Streams that configure the engine. */
final class KafkaStreamsSettings extends SettingTable {
    KafkaStreamsSettings() {
        // The other artifact can use an embedded broker.
        boolean needsBrokers = Profile.isKafkaStreams();

        in(Scope.TOPOLOGY);
        define("application.id", Type.STRING, ConfigDef.NO_DEFAULT_VALUE)
                .means("Names the application, its consumer group and its internal topics. Another id starts without"
                        + " offsets and state.");
        define("cache.max.bytes.buffering", Type.LONG, 10485760L, atLeast(0))
                .means("The old name of `statestore.cache.max.bytes`.");
        define("default.deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class)
                .means("The old name of `deserialization.exception.handler`.");
        define("default.dsl.store", Type.STRING, "rocksDB", ValidString.in("rocksDB", "in_memory"))
                .means("Where the DSL keeps its stores, unless `dsl.store.suppliers.class` is set.");
        define("default.key.serde", Type.CLASS, null).means("The serde of keys where the topology names none.");
        define("default.production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class)
                .means("The old name of `production.exception.handler`.");
        define("default.timestamp.extractor", Type.CLASS, FailOnInvalidTimestamp.class)
                .means("Finds the time of a record if its source has no extractor. The default takes the timestamp"
                        + " from the topic.");
        define("default.value.serde", Type.CLASS, null).means("The serde of values where the topology names none.");
        define("deserialization.exception.handler", Type.CLASS, LogAndFailExceptionHandler.class)
                .means("What happens to a record that cannot be read, or whose timestamp extractor throws: `fail`,"
                        + " `continue` or a class.");
        define("dsl.store.format", Type.STRING, "DEFAULT", anyCase("DEFAULT", "HEADERS"))
                .means("With `HEADERS`, the stores of the DSL also keep the headers of records.");
        define("dsl.store.suppliers.class", Type.CLASS, BuiltInDslStoreSuppliers.RocksDBDslStoreSuppliers.class)
                .means("The `DslStoreSuppliers` that creates the stores of the DSL.");
        define("ensure.explicit.internal.resource.naming", Type.BOOLEAN, false)
                .means("Refuses a topology in which a store or a repartition topic has a generated name.");
        define("errors.dead.letter.queue.topic.name", Type.STRING, null)
                .means("The topic to which the built-in exception handlers write failed records, with the reason in"
                        + " their headers.");
        define("max.task.idle.ms", Type.LONG, 0L)
                .means("How long a task with several inputs waits for records of an empty one, to process them in"
                        + " the order of time. With 0 it waits only for records that are already in the log, and with -1"
                        + " never.");
        define("processing.exception.handler", Type.CLASS, LogAndFailProcessingExceptionHandler.class)
                .means("What happens to a record for which a function of the topology throws: `fail`, `continue` or"
                        + " a class.");
        define("processing.exception.handler.global.enabled", Type.BOOLEAN, false)
                .means("Applies `processing.exception.handler` to the processors of global stores too.");
        define("processor.wrapper.class", Type.CLASS, NoOpProcessorWrapper.class)
                .means("The `ProcessorWrapper` around each processor. It must be passed to the `StreamsBuilder` or"
                        + " `Topology` in a `TopologyConfig`.");
        define("production.exception.handler", Type.CLASS, DefaultProductionExceptionHandler.class)
                .means("What happens to a result that cannot be serialized or written: `fail`, `continue` or a"
                        + " class.");
        define("statestore.cache.max.bytes", Type.LONG, Profile.ACTIVE.cacheBytes(), atLeast(0))
                .means("The heap for entries of stores, which lets tables emit only the last update of a key in each"
                        + " commit, [unless an operator observes each update](../guides/time.md#the-rule)."
                        + " With 0 they emit every update. Unless it is set, stores that need more share"
                        + " up to a quarter of the heap."
                        + " The defaults of all applications in a process add up to at most an eighth of the heap."
                        + " Joins, sessions and sliding windows may use as much as uncommitted changes, or a sixteenth"
                        + " of the heap, for an index.");
        define(
                        "topology.optimization",
                        Type.STRING,
                        "none",
                        (name, value) -> SettingRules.optimizations((String) value))
                .means("`none`, `all`, or a list of the optimizations that save internal topics. It must be passed"
                        + " to `StreamsBuilder.build(Properties)`.");

        in(Scope.APPLICATION);
        define("application.server", Type.STRING, "", SettingRules::checkEndpoint)
                .means("The `host:port` at which other instances reach this one with queries.");
        define("built.in.metrics.version", Type.STRING, "latest", ValidString.in(StreamsConfig.METRICS_LATEST))
                .means("Selects the names of the metrics. There is only one version.");
        define("commit.interval.ms", Type.LONG, Profile.ACTIVE.commitIntervalMs(), atLeast(0))
                .means("The time between commits while there is more input. With exactly-once processing, readers"
                        + " see results only after their commit. Unless it is set, it grows to a second while a thread is behind"
                        + " its input, except with the jar that replaces Kafka Streams. Unless it is set, a bounded run also waits"
                        + " for 10,000 records, but at most for a quarter of the transaction timeout.");
        define(
                        "default.interactive.query.isolation.level",
                        Type.STRING,
                        "READ_UNCOMMITTED",
                        anyCase("READ_UNCOMMITTED", "READ_COMMITTED"))
                .means("Whether queries that choose no level see changes that have not been committed yet.");
        define("enable.transactional.statestores", Type.BOOLEAN, false)
                .means("Allows queries with the level `READ_COMMITTED`.");
        define("num.stream.threads", Type.INT, 1)
                .means(
                        "The [threads](../operating/scaling.md#threads) that run tasks. Tasks that `exchange=local` connects run on one thread.");
        define(
                        "processing.guarantee",
                        Type.STRING,
                        Profile.ACTIVE.guarantee(),
                        ValidString.in("at_least_once", "exactly_once_v2"))
                .means("With `exactly_once_v2`, outputs, state and offsets are committed together. With"
                        + " `at_least_once`, a crash can repeat records.");
        define("repartition.purge.interval.ms", Type.LONG, 30000L, atLeast(0))
                .means(
                        "How often processed records are deleted from repartition topics, and expired windows from changelogs.");
        define("rocksdb.config.setter", Type.CLASS, null)
                .means("The `RocksDBConfigSetter` that changes the options of each store.");
        define("state.cleanup.delay.ms", Type.LONG, 600000L)
                .means("How long the local stores of a task are kept after it has moved to another instance.");
        define(
                        "state.dir",
                        Type.STRING,
                        Path.of(System.getProperty("java.io.tmpdir"), "splashdam-streams")
                                .toString())
                .means("The directory of the stores. By default it is `streams` in the data directory of an embedded"
                        + " broker. Otherwise it is `splashdam-streams` in the working directory with `splashdam run`, and in"
                        + " the temporary directory in other programs.");
        define("windowstore.changelog.additional.retention.ms", Type.LONG, 86400000L)
                .means("How much longer than its store a changelog keeps windows, by stream time.");

        in(Scope.CLIENTS);
        define("bootstrap.servers", Type.LIST, needsBrokers ? ConfigDef.NO_DEFAULT_VALUE : "", list(!needsBrokers))
                .means("Some brokers of the cluster, as `host:port,…`. An embedded application does not use it.");
        define("default.client.supplier", Type.CLASS, DefaultKafkaClientSupplier.class)
                .means("The `KafkaClientSupplier` that creates the clients of an application with"
                        + " `bootstrap.servers`.");
        define("replication.factor", Type.INT, -1)
                .means("The replicas of the topics that the application creates. With -1, the brokers decide.");

        in(Scope.GROUP);
        define("group.protocol", Type.STRING, "classic", anyCase("CLASSIC", "STREAMS"))
                .means("Who assigns the tasks: one of the instances (`classic`), or the broker (`streams`,"
                        + " KIP-1071).");

        in(Scope.ASSIGNMENT);
        define("acceptable.recovery.lag", Type.LONG, 10000L, atLeast(0))
                .means("An instance may take over a task if its copy of the stores lacks at most this many changelog"
                        + " records.");
        define("max.warmup.replicas", Type.INT, 2, atLeast(1))
                .means("How many tasks may be copied to other instances at once, before they move there.");
        define("num.standby.replicas", Type.INT, 0)
                .means("How many other instances keep a copy of each task's stores, for a quick takeover.");
        define("probing.rebalance.interval.ms", Type.LONG, 600000L, atLeast(60_000))
                .means("The longest time between two checks whether copied tasks can move.");
        define("rack.aware.assignment.non_overlap_cost", Type.INT, null)
                .means("The weight of moving a task, when tasks are placed by racks.");
        define(
                        "rack.aware.assignment.strategy",
                        Type.STRING,
                        "none",
                        ValidString.in("none", "min_traffic", "balance_subtopology"))
                .means("Whether a `task.assignor.class` places tasks in the racks of their partitions.");
        define(
                        "rack.aware.assignment.tags",
                        Type.LIST,
                        "",
                        ConfigDef.ListSize.atMostOfSize(StreamsConfig.MAX_RACK_AWARE_ASSIGNMENT_TAG_LIST_SIZE))
                .means("The names of the `client.tag.*` settings in which a standby should differ from its active"
                        + " task.");
        define("rack.aware.assignment.traffic_cost", Type.INT, null)
                .means("The weight of reading a partition from another rack, when tasks are placed by racks.");
        define("task.assignor.class", Type.STRING, null)
                .means("The `TaskAssignor` that replaces the built-in assignment.");

        in(Scope.NONE);
        define("topology.description.push.enabled", Type.BOOLEAN, true)
                .means("The topology is part of the reports, which enable.metrics.push controls.");
    }
}
