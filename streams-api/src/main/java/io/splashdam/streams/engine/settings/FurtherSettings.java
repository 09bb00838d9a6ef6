package io.splashdam.streams.engine.settings;

import static org.apache.kafka.common.config.ConfigDef.Range.atLeast;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigDef.Validator;

/** Defines the settings of Kafka Streams that are for its clients and serdes, or have no effect. */
final class FurtherSettings extends SettingTable {
    private static final Validator UPGRADE_VERSIONS = ValidString.in(
            null, "2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8",
            "3.9", "4.0", "4.1", "4.2", "4.3");

    FurtherSettings() {
        in(Scope.TOPOLOGY);
        define("config.providers", Type.LIST, "", list(true))
                .means("The names of the providers that replace `${provider:path:key}` in other settings.");
        define("default.list.key.serde.inner", Type.CLASS, null)
                .means("The serde of the elements, if the default serde of keys is a `ListSerde`.");
        define("default.list.key.serde.type", Type.CLASS, null)
                .means("The class of the list, if the default serde of keys is a `ListSerde`.");
        define("default.list.value.serde.inner", Type.CLASS, null)
                .means("The serde of the elements, if the default serde of values is a `ListSerde`.");
        define("default.list.value.serde.type", Type.CLASS, null)
                .means("The class of the list, if the default serde of values is a `ListSerde`.");
        define("window.size.ms", Type.LONG, null)
                .means("The size of the windows, for a `TimeWindowedDeserializer` that was created without one.");
        define("windowed.inner.class.serde", Type.STRING, null)
                .means("The serde of the key within a window, for a windowed serde that was created without one.");

        in(Scope.APPLICATION);
        define("client.id", Type.STRING, "")
                .means("The beginning of the names of threads, clients and metrics. By default it is derived from"
                        + " `application.id`.");
        define("metadata.max.age.ms", Type.LONG, 300000L, atLeast(0))
                .means("The time after which new partitions and topics are noticed. Sources are checked at least"
                        + " every 30 s.");
        define("metric.reporters", Type.LIST, "org.apache.kafka.common.metrics.JmxReporter", list(true))
                .means("The `MetricsReporter` classes that receive the metrics.");
        define("metrics.num.samples", Type.INT, 2, atLeast(1))
                .means("The number of intervals over which rates and averages are calculated.");
        define("metrics.recording.level", Type.STRING, "INFO", ValidString.in("INFO", "DEBUG", "TRACE"))
                .means("Which of the metrics of Kafka Streams are recorded. An embedded application records them"
                        + " only if this or `metric.reporters` is set.");
        define("metrics.sample.window.ms", Type.LONG, 30000L, atLeast(0))
                .means("The length of each interval of rates and averages.");

        in(Scope.CLIENTS);
        define("connections.max.idle.ms", Type.LONG, 540000L)
                .means("A client closes a connection that it has not used for this time.");
        define("enable.metrics.push", Type.BOOLEAN, true)
                .means(
                        "Lets the clients send their metrics to brokers that request them, and the reports for the console of Splashdam.");
        define("metadata.cluster.check.enable", Type.BOOLEAN, true)
                .means("Lets the clients check that a broker belongs to their cluster.");
        define("metadata.recovery.rebootstrap.trigger.ms", Type.LONG, 300000L, atLeast(0))
                .means("A client that has had no metadata for this time returns to `bootstrap.servers`.");
        define("metadata.recovery.strategy", Type.STRING, "rebootstrap", anyCase("NONE", "REBOOTSTRAP"))
                .means("Whether a client returns to `bootstrap.servers` if it reaches none of the brokers that it"
                        + " knows.");
        define("receive.buffer.bytes", Type.INT, 32768, atLeast(-1))
                .means("The receive buffer of each socket. With -1, the operating system decides.");
        define("reconnect.backoff.max.ms", Type.LONG, 1000L, atLeast(0))
                .means("The longest pause between two attempts to connect to a broker.");
        define("reconnect.backoff.ms", Type.LONG, 50L, atLeast(0))
                .means("The first pause between two attempts to connect to a broker.");
        define("request.timeout.ms", Type.INT, 40000, atLeast(0))
                .means("How long a client waits for a response. Unless it is set, the clients wait about 10 s.");
        define("retry.backoff.ms", Type.LONG, 100L, atLeast(0))
                .means("The pause before a client repeats a failed request.");
        define("security.protocol", Type.STRING, "PLAINTEXT", anyCase("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"))
                .means("Whether connections use TLS, a login with SASL, or both.");
        define("send.buffer.bytes", Type.INT, 131072, atLeast(-1))
                .means("The send buffer of each socket. With -1, the operating system decides.");

        in(Scope.NONE);
        define("allow.os.group.write.access", Type.BOOLEAN, false)
                .means("The permissions of the state directory are not changed.");
        define("buffered.records.per.partition", Type.INT, 1000)
                .means("Input is buffered in batches, not in single records.");
        define("log.summary.interval.ms", Type.LONG, 120000L).means("No summary is logged.");
        define("poll.ms", Type.LONG, 100L).means("The threads choose how long they wait for input.");

        define("state.cleanup.dir.max.age.ms", Type.LONG, -1L)
                .means("Directories of tasks are not deleted by their age.");
        define("statestore.uncommitted.max.bytes", Type.LONG, 67108864L, atLeast(-1))
                .means("Use `commit.max.bytes` and `statestore.cache.max.bytes`.");
        define("task.timeout.ms", Type.LONG, 300000L, atLeast(0)).means("Use `cluster.timeout.ms`.");
        define("upgrade.from", Type.STRING, null, UPGRADE_VERSIONS)
                .means("There are no older formats to keep during an upgrade.");
    }
}
