package io.splashdam.streams.engine.settings;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.topology.Profile;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;

/** Defines the settings that Kafka Streams does not have. */
final class OwnSettings extends SettingTable {
    OwnSettings() {
        in(Scope.TOPOLOGY);
        define(
                        "processing.order",
                        Type.STRING,
                        Profile.isKafkaStreams() ? "arrival" : "time",
                        ValidString.in("time", "arrival"))
                .means(
                        "With `time`, operators receive their records in [one order](../guides/time.md#the-rule), however the"
                                + " application is deployed. `arrival` is the order of Kafka Streams, and the default of the jar"
                                + " that replaces it. `exchange=topic` and `max.task.idle.ms=-1` imply `arrival`, and watermarks imply `time`.");

        in(Scope.APPLICATION);
        define("application.discovery", Type.BOOLEAN, !Profile.isKafkaStreams())
                .means(
                        "Lets separately started applications [find each other](../guides/time.md#chains-of-applications), and adds the header `_sd` to"
                                + " some output records. It is off in the jar that replaces Kafka Streams.");
        define("backfill", Type.BOOLEAN, false)
                .means(
                        "Only the end of the input closes windows. Use it while a producer [writes unsorted history](../guides/time.md#backfill).");
        define("commit.idle.interval.ms", Type.LONG, -1L, atLeast(-1))
                .means("The time between commits when all input has been read. With -1 it is a given"
                        + " `commit.interval.ms`. Otherwise an application that runs exactly once has 0 on a single embedded node and 10"
                        + " elsewhere, except with the jar that replaces Kafka Streams.");
        define("commit.max.bytes", Type.LONG, -1L, atLeast(-1))
                .means(
                        "A commit begins early when its outputs have this size. With -1 it is 1/128 of the heap, from 4 to 16 MiB.");
        define("create.missing.topics", Type.BOOLEAN, false)
                .means("Creates the topics that the topology names, with the brokers' `num.partitions`. Those from"
                        + " which stores are restored are compacted.");
        define("exchange", Type.STRING, null, ValidString.in(null, "local", "packed", "topic"))
                .means(
                        "How records are [repartitioned](../operating/scaling.md#exchanges): `local` in memory, with one active instance; `packed` in blocks of rows; `topic` as in"
                                + " Kafka Streams. An existing application keeps its value. A new one gets `local` on a single embedded node and `packed` elsewhere, or `topic`"
                                + " from the jar that replaces Kafka Streams. An embedded one changes to `packed` if"
                                + " [its threads need that](../operating/scaling.md#threads).");
        define("exchange.buffer.bytes", Type.LONG, EngineConfig.DEFAULT_WAITING_BYTES, atLeast(1))
                .means(
                        "The memory of a thread for records that [wait for a slower writer](../guides/time.md#what-it-costs)."
                                + " Further ones are read from the log again. Unless it is set, all threads of the process share at"
                                + " most an eighth of the heap.");
        define("late.records.max.percent", Type.DOUBLE, 1.0, ConfigDef.Range.between(0, 100))
                .means(
                        "If an operator drops a greater share of its records as [late](../guides/time.md#late-records), the console shows a finding,"
                                + " and `run` fails.");
        define("late.records.wait.ms", Type.LONG, InputWait.AUTOMATIC, atLeast(-1))
                .means(
                        "How long windows [wait for records](../guides/time.md#when-a-window-closes) that are still on their way."
                                + " With -1, it is 2 seconds if time triggers output, such as final results, and otherwise 2 minutes."
                                + " With 0, only the grace period decides, also in a backlog. The test driver has 0.");
        define("ordered.topics", Type.LIST, "")
                .means(
                        "Output topics that keep the [exact order](../guides/time.md#declared-writers) for separately started applications."
                                + " These name this application in `upstream.applications`.");
        define(
                        "offset.metadata.max.bytes",
                        Type.INT,
                        EngineConfig.DEFAULT_METADATA_BYTES,
                        ConfigDef.Range.between(EngineConfig.DEFAULT_METADATA_BYTES, Short.MAX_VALUE))
                .means(
                        "The value that this setting has on the brokers. If the progress of many writing tasks does not fit,"
                                + " it is stored in the topic `ID-writer-progress`.");
        define("processing.order.max.wait.ms", Type.LONG, -1L, atLeast(-1))
                .means(
                        "How long a record [waits](../guides/time.md#what-it-costs) for a slower task or an open transaction"
                                + " before it overtakes their records, which can then be late. With -1 there is no limit.");
        define("state.changes", Type.STRING, Profile.isKafkaStreams() ? "warn" : "fail", ValidString.in("fail", "warn"))
                .means(
                        "What happens if a [changed topology](../guides/changes.md) would lose or mix state, or if"
                                + " [a capped retention](../operating/retention.md#clusters-with-a-policy) has deleted some, or if"
                                + " [deletions were missed](../operating/retention.md#missed-deletions): `fail`"
                                + " refuses the start, and `warn` logs the differences. The jar that replaces Kafka Streams warns.");
        define("state.changes.allow", Type.LIST, "")
                .means("Allows stores to start empty, to be given up, or to keep their data despite a change. A refused"
                        + " start prints the entries.");
        define("state.flush.interval.ms", Type.LONG, 30_000L, atLeast(1))
                .means("How often stores are written to disk. After a crash, only later changes are replayed.");
        define("state.memory", Type.LONG, null, (name, value) -> {
                    if (value != null) {
                        atLeast(1 << 20).ensureValid(name, value);
                    }
                })
                .means("The memory of RocksDB for all stores of the process. The first application that opens a"
                        + " store determines it. The default is half the size of the heap, from 64 MiB to 1 GiB. It falls to as little as 32 MiB"
                        + " if the machine or container has no room for that.");
        define("state.names", Type.LIST, "")
                .means("Entries `NEW=OLD`, which let a store or repartition topic continue with the data that has"
                        + " another name. A start proposes them if it cannot pair the stores by itself.");
        define("state.server.host.names", Type.LIST, "")
                .means(
                        "Further [host names](../operating/security.md#http-endpoints) under which clients may reach the HTTP ports.");
        define("state.server.login.required", Type.BOOLEAN, true)
                .means("If false, queries over HTTP need no login although the broker has users.");
        define("state.server.peer.user", Type.STRING, "")
                .means(
                        "The user with which a query in Java [asks other instances](../guides/queries.md) that require a login.");
        define("state.server.peer.password", Type.PASSWORD, null).means("The password of that user.");
        define("tasks.follow.threads", Type.BOOLEAN, false)
                .means(
                        "With one thread on a single embedded node, new state behind a repartitioning gets [one task](../operating/scaling.md#threads),"
                                + " which is faster. It is on in a pipeline, which also rescales that state when it gets more threads.");

        define("timestamp.ahead.max.ms", Type.LONG, EngineConfig.DEFAULT_MAX_AHEAD_MS, atLeast(0))
                .means(
                        "A timestamp that is further ahead of the wall clock [advances no time](../guides/time.md#timestamps-in-the-future).");
        define("upstream.applications", Type.LIST, "")
                .means("The ids of applications that are started separately, and whose `ordered.topics` this one reads."
                        + " Records wait while one of them has a backlog, so remove one that is gone for good.");
        define("windows.open.ms", Type.LONG, 0L, atLeast(0))
                .means(
                        "For how long after their end windows [stay open](../guides/time.md#windows-that-stay-open) if they"
                                + " have no grace period and only send updates. A pipeline sets it to `keep.input`, or else to no limit.");

        in(Scope.CLIENTS);
        define("cluster.timeout.ms", Type.LONG, null)
                .means("How long the application waits for brokers that do not respond. Without it, an application"
                        + " with `bootstrap.servers` waits without a limit, and others wait 60 s.");
    }
}
