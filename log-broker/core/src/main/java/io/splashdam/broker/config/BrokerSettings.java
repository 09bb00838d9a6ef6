package io.splashdam.broker.config;

import static io.splashdam.broker.config.setting.Unit.BYTES;
import static io.splashdam.broker.config.setting.Unit.MINUTES;
import static io.splashdam.broker.config.setting.Unit.MS;
import static io.splashdam.broker.config.setting.Unit.NONE;

import io.splashdam.broker.config.TopicSettings.TopicSetting;
import io.splashdam.broker.config.security.AuthenticationSettings;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.config.setting.ConfigType;
import io.splashdam.broker.config.setting.Setting;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Defines all settings of a broker, except for the defaults of topics ({@link TopicSettings}). Names, units and
 * defaults are those of Kafka 4.4. Where a default differs, the description contains Kafka's. Settings that Kafka does
 * not have are listed last in each section.
 */
final class BrokerSettings {
    private static final double NO_LIMIT = Double.MAX_VALUE;
    private static final String ANY_COUNT = String.valueOf(Integer.MAX_VALUE);

    private static final Map<String, Setting> TABLE = new LinkedHashMap<>();

    // ---- node and listeners

    static final Setting NODE_ID =
            add(Setting.int32("node.id", NONE, "1", 0, NO_LIMIT, "The id of this broker in the cluster."));
    static final Setting BROKER_ID = add(Setting.int32(
            "broker.id", NONE, "-1", -1, NO_LIMIT, "The former name of node.id. It is used if node.id is not set."));
    static final Setting BROKER_RACK =
            add(text("broker.rack", null, "The rack of this broker. Clients prefer replicas in their own rack."));
    static final Setting LISTENERS = add(Setting.list(
            "listeners",
            "PLAINTEXT://127.0.0.1:9092",
            List.of(),
            "The addresses that clients connect to, as NAME://HOST:PORT,…. Without a host, the listener binds"
                    + " to all addresses of this machine. By default, only clients on this machine can connect."));
    static final Setting ADVERTISED_LISTENERS = add(Setting.list(
            "advertised.listeners",
            null,
            List.of(),
            "The address that clients of each listener must connect to, as NAME://HOST:PORT,…. A"
                    + " listener that is missing here advertises the address that it binds to. Without a host, the"
                    + " host name of this machine is advertised."));
    static final Setting NETWORK_THREADS = add(Setting.int32(
            "num.network.threads",
            NONE,
            "0",
            0,
            1024,
            "The number of threads of each listener that serve connections. 0 means one thread for every two"
                    + " cores, at most 8 (Kafka: 3)."));
    static final Setting SOCKET_REQUEST_MAX_BYTES = add(Setting.int32(
            "socket.request.max.bytes",
            BYTES,
            "104857600",
            64,
            NO_LIMIT,
            "The maximum size of a request. A connection that sends a larger one is closed."));
    static final Setting SOCKET_BACKLOG = add(Setting.int32(
            "socket.listen.backlog.size",
            NONE,
            "50",
            1,
            NO_LIMIT,
            "The maximum number of connections that wait in the operating system to be accepted."));
    static final Setting SOCKET_SEND_BUFFER = add(Setting.int32(
            "socket.send.buffer.bytes",
            BYTES,
            "-1",
            -1,
            NO_LIMIT,
            "The size of the send buffer of each connection. With -1, the operating system adapts it to the traffic "
                    + "(Kafka: 102400)."));
    static final Setting SOCKET_RECEIVE_BUFFER = add(Setting.int32(
            "socket.receive.buffer.bytes",
            BYTES,
            "-1",
            -1,
            NO_LIMIT,
            "The size of the receive buffer of each connection. With -1, the operating system adapts it to the traffic "
                    + "(Kafka: 102400)."));
    static final Setting MAX_CONNECTIONS = add(Setting.int32(
            "max.connections",
            NONE,
            "10000",
            1,
            NO_LIMIT,
            "The maximum number of open connections. Further connections are closed immediately (Kafka: no limit)."));
    static final Setting MAX_CONNECTIONS_PER_IP = add(Setting.int32(
            "max.connections.per.ip",
            NONE,
            ANY_COUNT,
            1,
            NO_LIMIT,
            "The maximum number of open connections from one IP address."));
    static final Setting CONNECTIONS_MAX_IDLE_MS = add(Setting.int64(
            "connections.max.idle.ms",
            MS,
            "600000",
            -1,
            NO_LIMIT,
            "The time after which an idle connection is closed. -1 means never."));
    static final Setting QUEUED_MAX_REQUEST_BYTES = add(Setting.int64(
            "queued.max.request.bytes",
            BYTES,
            "-1",
            -1,
            NO_LIMIT,
            "The maximum size of all requests in memory. While it is reached, no further requests are read. -1"
                    + " means a quarter of the maximum heap size, but at least socket.request.max.bytes (Kafka: no"
                    + " limit)."));
    static final Setting QUEUED_MAX_RESPONSE_BYTES = add(Setting.int64(
            "queued.max.response.bytes",
            BYTES,
            "-1",
            -1,
            NO_LIMIT,
            "The maximum size of the responses in memory that clients have not read yet. A client that has used up"
                    + " its share is not read from, and loses the connections that do not read. -1 means a fifth of"
                    + " the maximum heap size."));
    static final Setting CONNECTION_QUEUED_BYTES = add(Setting.int32(
            "connection.queued.max.request.bytes",
            BYTES,
            "32mb",
            1,
            NO_LIMIT,
            "The maximum size of the requests in memory from one connection. While it is reached, no further"
                    + " requests are read from the connection."));
    static final Setting CONNECTION_QUEUED_REQUESTS = add(Setting.int32(
            "connection.queued.max.requests",
            NONE,
            "128",
            1,
            NO_LIMIT,
            "The maximum number of unanswered requests of one connection. While it is reached, no further"
                    + " requests are read from the connection."));
    static final Setting CONNECTION_QUEUED_RESPONSE_BYTES = add(Setting.int32(
            "connection.queued.max.response.bytes",
            BYTES,
            "8mb",
            1,
            NO_LIMIT,
            "The maximum size of the responses that wait for one slow client. While it is reached, no further"
                    + " requests are read from the connection."));
    static final Setting REQUEST_RECEIVE_TIMEOUT_MS = add(Setting.int64(
            "request.receive.timeout.ms",
            MS,
            "30s",
            1,
            NO_LIMIT,
            "The time after which a connection is closed if it stops sending in the middle of a request."));
    static final Setting LISTENER_DRAIN_TIMEOUT_MS = add(Setting.int64(
            "listener.drain.timeout.ms",
            MS,
            "5s",
            0,
            NO_LIMIT,
            "The maximum time that a clean shutdown waits for pending responses."));

    // ---- console and monitoring

    static final Setting CONSOLE_LISTENER = add(text(
            "console.listener",
            null,
            "The address of the web console, which also serves /health, /ready and /metrics: HOST:PORT, off,"
                    + " or auto for 127.0.0.1:9644 or else a free port. The default is auto for the commands"
                    + " broker and run, and otherwise off."));
    static final Setting CONSOLE_HOST_NAMES = add(
            Setting.list(
                    "console.host.names",
                    "",
                    List.of(),
                    "Further host names under which clients may reach the HTTP ports of this process, such as that of a proxy or container."
                            + " IP addresses, localhost, the name of this machine and the hosts of this broker's listeners are always accepted."));
    static final Setting CONSOLE_TOKEN = add(
            new Setting(
                    "console.token",
                    ConfigType.PASSWORD,
                    NONE,
                    null,
                    0,
                    0,
                    List.of(),
                    "A token that the console and the metrics require if the broker has no logins. The commands of a pipeline set it to the token of a webhook source."));
    static final Setting CONSOLE_MAX_CONNECTIONS = add(
            Setting.int32(
                    "console.max.connections",
                    NONE,
                    "32",
                    1,
                    NO_LIMIT,
                    "The maximum number of open connections to the console. Beyond it, the client with the most loses its oldest."));
    static final Setting CONSOLE_REQUEST_TIMEOUT_MS = add(Setting.int64(
            "console.request.timeout.ms",
            MS,
            "10s",
            1,
            NO_LIMIT,
            "The maximum duration of a request to the console, and of the wait for the next one. The connection is then closed, even if the"
                    + " response is not complete."));
    static final List<Setting> CONSOLE_REGISTRY = List.of(
            ofRegistry("url", ConfigType.PASSWORD, "The URLs, which are separated by commas and may contain a login"),
            ofRegistry("basic.auth.user.info", ConfigType.PASSWORD, "The login as NAME:PASSWORD"),
            ofRegistry("bearer.auth.token", ConfigType.PASSWORD, "The token"),
            ofRegistry("ssl.truststore.type", ConfigType.STRING, "The type of the trust store"),
            ofRegistry("ssl.truststore.location", ConfigType.STRING, "The file of the trust store"),
            ofRegistry("ssl.truststore.password", ConfigType.PASSWORD, "The password of the trust store"));
    static final Setting SCHEMAS_LISTENER = add(text(
            "schemas.listener",
            null,
            "The address of the schema registry: HOST:PORT or off. Port 0 is any free port. It is off by default, and"
                    + " requires splashdam-registry on the class path."));
    static final Setting METRICS_MAX_SERIES = add(Setting.int32(
            "metrics.max.series",
            NONE,
            "20000",
            0,
            NO_LIMIT,
            "The maximum number of lines for individual topics, partitions and groups in /metrics. Further"
                    + " lines are omitted and counted."));
    static final Setting SLOW_REQUEST_MS = add(Setting.int64(
            "slow.request.ms",
            MS,
            "1s",
            1,
            NO_LIMIT,
            "Requests that take longer are logged. The time that a client allows the broker to wait for data"
                    + " is not counted."));
    static final Setting SLOW_FORCE_MS = add(Setting.int64(
            "slow.force.ms",
            MS,
            "500",
            1,
            NO_LIMIT,
            "If it takes longer to write an entry of the journal and to force it to disk, a warning is logged."));
    static final Setting THREAD_STALL_TIMEOUT_MS = add(
            Setting.int32(
                    "thread.stall.timeout.ms",
                    MS,
                    "20000",
                    100,
                    NO_LIMIT,
                    "A node hands over its roles if an essential thread makes no progress for this time, or if no follower reaches it."));

    // ---- topics

    static final Setting NUM_PARTITIONS = add(Setting.int32(
            "num.partitions",
            NONE,
            "1",
            1,
            NO_LIMIT,
            "The number of partitions of a new topic, if the request does not specify it."));
    static final Setting DEFAULT_REPLICATION_FACTOR = add(
            Setting.int32(
                    "default.replication.factor",
                    NONE,
                    "1",
                    1,
                    Short.MAX_VALUE,
                    "The replication factor of a new topic, if the request does not specify it. If it is not set, a cluster uses 3, or the number of its brokers if that is lower. A single node always uses 1."));
    static final Setting AUTO_CREATE_TOPICS = add(
            Setting.bool("auto.create.topics.enable", true, "Whether a topic is created when a client first uses it."));
    static final Setting DELETE_TOPIC =
            add(Setting.bool("delete.topic.enable", true, "Whether topics can be deleted."));

    static final Setting MAX_PARTITIONS_PER_RESPONSE = add(Setting.int32(
            "max.request.partition.size.limit",
            NONE,
            "2000",
            1,
            NO_LIMIT,
            "The maximum number of partitions in one response to DescribeTopicPartitions, even if the client"
                    + " requests more."));

    // ---- ring, journal, log

    static final Setting LOG_DIRS = add(Setting.list(
            "log.dirs",
            null,
            List.of(),
            "The data directory. Only one is supported. The option --data takes precedence. If neither is"
                    + " given, it is ./splashdam-data (Kafka: log.dir)."));
    static final Setting LOG_DIR = add(text("log.dir", null, "The data directory, if log.dirs is not set."));

    static final Setting RING_MAX_BYTES = add(Setting.int64(
            "ring.max.bytes",
            BYTES,
            "64mb",
            1 << 16,
            NO_LIMIT,
            "The maximum size of all batches that are being written. While it is reached, producers have to wait."));
    static final Setting RING_SLOTS = add(Setting.int32(
            "ring.slots",
            NONE,
            "4096",
            2,
            1 << 20,
            "The maximum number of batches that wait to be written. While it is reached, producers have to"
                    + " wait. Must be a power of two."));
    static final Setting JOURNAL_BYTES = add(Setting.int64(
            "journal.bytes",
            BYTES,
            "64mb",
            1 << 20,
            NO_LIMIT,
            "The size of the journal. It is allocated in advance. A single entry takes at most a quarter of it."));
    static final Setting RETENTION_CHECK_INTERVAL_MS = add(Setting.int64(
            "log.retention.check.interval.ms",
            MS,
            "300000",
            1,
            NO_LIMIT,
            "The interval between two checks for segments that exceed the retention of their topic."));
    static final Setting SCRUB_BYTES_PER_SECOND = add(Setting.int64(
            "log.scrub.bytes.per.second",
            BYTES,
            "8mb",
            0,
            NO_LIMIT,
            "The rate at which the scrubber reads all segments to find damage. 0 turns it off."));
    static final Setting SCRUB_INTERVAL_MS = add(Setting.int64(
            "log.scrub.interval.ms",
            MS,
            "86400000",
            1,
            NO_LIMIT,
            "The minimum time between the starts of two passes of the scrubber. The first pass begins at most ten"
                    + " minutes after the start."));
    static final Setting SET_ASIDE_RETENTION_MS = add(Setting.int64(
            "log.set.aside.retention.ms",
            MS,
            "604800000",
            -1,
            NO_LIMIT,
            "The time for which a log that the metadata does not know is kept in the directory set-aside."
                    + " -1 keeps it for ever."));

    // ---- compaction

    static final Setting CLEANER_ENABLE = add(Setting.bool(
            "log.cleaner.enable",
            true,
            "Whether the log cleaner runs. It compacts all topics with cleanup.policy=compact, including"
                    + " __consumer_offsets."));
    static final Setting CLEANER_BACKOFF_MS = add(Setting.int64(
            "log.cleaner.backoff.ms",
            MS,
            "15000",
            0,
            NO_LIMIT,
            "The time that the log cleaner sleeps when no log has to be compacted."));
    static final Setting CLEANER_MAX_BYTES_PER_SECOND = add(new Setting(
            "log.cleaner.io.max.bytes.per.second",
            ConfigType.DOUBLE,
            NONE,
            String.valueOf(Double.MAX_VALUE),
            1,
            NO_LIMIT,
            List.of(),
            "The maximum number of bytes per second that the log cleaner reads and writes."));
    static final Setting CLEANER_DEDUPE_BUFFER_BYTES = add(Setting.int64(
            "log.cleaner.dedupe.buffer.size",
            BYTES,
            "-1",
            -1,
            NO_LIMIT,
            "The memory for the keys of a log while it is compacted, with 24 bytes per key. It is allocated"
                    + " only during a compaction. If not all keys fit, the log is compacted in several rounds. -1"
                    + " means a sixteenth of the maximum heap size, from 1 MiB to 128 MiB (Kafka: 134217728,"
                    + " allocated permanently)."));
    static final Setting CLEANER_IO_BUFFER_BYTES = add(Setting.int32(
            "log.cleaner.io.buffer.size",
            BYTES,
            "524288",
            1024,
            NO_LIMIT,
            "The size of the buffers for reading and writing during a compaction. Larger batches get a buffer"
                    + " of their own."));

    // ---- replication

    static final Setting REPLICA_LAG_TIME_MAX_MS = add(Setting.int64(
            "replica.lag.time.max.ms",
            MS,
            "30000",
            1,
            NO_LIMIT,
            "A follower that has not caught up with the leader for this time is removed from the in-sync replicas."));
    static final Setting UNCLEAN_RECOVERY_TIMEOUT_MS = add(
            Setting.int64(
                    "unclean.recovery.timeout.ms",
                    MS,
                    "300000",
                    0,
                    NO_LIMIT,
                    "How long the last leader of a partition waits for replicas that are down, if it may have lost records and no other one is eligible."));
    static final Setting REPLICA_FETCH_WAIT_MAX_MS = add(Setting.int32(
            "replica.fetch.wait.max.ms",
            MS,
            "500",
            1,
            NO_LIMIT,
            "How long the fetch request of a follower waits for records; at most half of the lag time is used."));
    static final Setting REPLICA_FETCH_MAX_BYTES = add(Setting.int32(
            "replica.fetch.max.bytes",
            BYTES,
            "1048576",
            1,
            NO_LIMIT,
            "The maximum size of the records that a follower fetches for one partition, except for the first batch."));
    static final Setting REPLICA_FETCH_RESPONSE_MAX_BYTES = add(Setting.int32(
            "replica.fetch.response.max.bytes",
            BYTES,
            "10485760",
            1,
            NO_LIMIT,
            "The maximum size of all records that a follower fetches at once, except for the first batch."));
    static final Setting REPLICA_CHECKPOINT_INTERVAL_MS = add(Setting.int64(
            "replica.high.watermark.checkpoint.interval.ms",
            MS,
            "5000",
            1,
            NO_LIMIT,
            "How often a node of a cluster writes its high watermarks to disk."));

    // ---- fetch

    static final Setting FETCH_MAX_BYTES = add(Setting.int32(
            "fetch.max.bytes",
            BYTES,
            "57671680",
            1024,
            NO_LIMIT,
            "The maximum size of the records in a fetch response, even if the client requests more."));
    static final Setting FETCH_SENDFILE_MIN_BYTES = add(Setting.int32(
            "fetch.sendfile.min.bytes",
            BYTES,
            "65536",
            0,
            NO_LIMIT,
            "From this size, the records of a partition in a fetch response are sent with sendfile instead of being"
                    + " copied. Records beyond the first 4 MiB of copies in a response are always sent this way."));
    static final Setting FETCH_SESSION_SLOTS = add(Setting.int32(
            "max.incremental.fetch.session.cache.slots",
            NONE,
            "1000",
            0,
            NO_LIMIT,
            "The maximum number of fetch sessions. 0 disables them."));

    // ---- producers

    static final Setting PRODUCER_ID_EXPIRATION_MS = add(Setting.int32(
            "producer.id.expiration.ms",
            MS,
            "86400000",
            1,
            NO_LIMIT,
            "The time for which the last sequence numbers of an inactive producer are kept."));

    // ---- consumer groups and transactions

    static final Setting GROUP_MIN_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.min.session.timeout.ms",
            MS,
            "6000",
            1,
            NO_LIMIT,
            "The minimum session timeout that a member of a classic group can request."));
    static final Setting GROUP_MAX_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.max.session.timeout.ms",
            MS,
            "1800000",
            1,
            NO_LIMIT,
            "The maximum session timeout that a member of a classic group can request."));
    static final Setting GROUP_MAX_SIZE = add(Setting.int32(
            "group.max.size", NONE, ANY_COUNT, 1, NO_LIMIT, "The maximum number of members in a classic group."));
    static final Setting GROUP_INITIAL_REBALANCE_DELAY_MS = add(Setting.int32(
            "group.initial.rebalance.delay.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The time that an empty classic group waits for more members before its first generation (Kafka:"
                    + " 3000). There is no delay by default, because a rebalance takes only milliseconds."));
    static final Setting GROUP_CONSUMER_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.consumer.session.timeout.ms",
            MS,
            "45000",
            1,
            NO_LIMIT,
            "The time after which a member of a consumer group (KIP-848) is removed if it sends no heartbeat."));
    static final Setting GROUP_CONSUMER_MIN_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.consumer.min.session.timeout.ms",
            MS,
            "45000",
            1,
            NO_LIMIT,
            "The minimum of group.consumer.session.timeout.ms, and of consumer.session.timeout.ms of"
                    + " individual groups."));
    static final Setting GROUP_CONSUMER_MAX_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.consumer.max.session.timeout.ms",
            MS,
            "60000",
            1,
            NO_LIMIT,
            "The maximum of group.consumer.session.timeout.ms, and of consumer.session.timeout.ms of"
                    + " individual groups."));
    static final Setting GROUP_CONSUMER_HEARTBEAT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.heartbeat.interval.ms",
            MS,
            "5000",
            1,
            NO_LIMIT,
            "The interval at which members of a consumer group send heartbeats."));
    static final Setting GROUP_CONSUMER_MIN_HEARTBEAT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.min.heartbeat.interval.ms",
            MS,
            "5000",
            1,
            NO_LIMIT,
            "The minimum of group.consumer.heartbeat.interval.ms, and of consumer.heartbeat.interval.ms of"
                    + " individual groups."));
    static final Setting GROUP_CONSUMER_MAX_HEARTBEAT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.max.heartbeat.interval.ms",
            MS,
            "15000",
            1,
            NO_LIMIT,
            "The maximum of group.consumer.heartbeat.interval.ms, and of consumer.heartbeat.interval.ms of"
                    + " individual groups."));
    static final Setting GROUP_CONSUMER_MAX_SIZE = add(Setting.int32(
            "group.consumer.max.size",
            NONE,
            ANY_COUNT,
            1,
            NO_LIMIT,
            "The maximum number of members in a consumer group."));
    static final Setting GROUP_CONSUMER_ASSIGNORS = add(Setting.list(
            "group.consumer.assignors",
            "uniform,range",
            List.of("uniform", "range"),
            "The server-side assignors that members of a consumer group can request. The first one is the default."));
    static final Setting GROUP_CONSUMER_MIGRATION_POLICY = add(Setting.choice(
            "group.consumer.migration.policy",
            "bidirectional",
            List.of("bidirectional", "upgrade", "downgrade", "disabled"),
            "Whether groups with active members can change between the classic and the consumer protocol, and"
                    + " in which direction."));
    static final Setting GROUP_CONSUMER_ASSIGNMENT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.assignment.interval.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The minimum time between two assignments of a consumer group (Kafka: 1000). There is no delay by"
                    + " default, because an assignment takes only milliseconds."));
    static final Setting GROUP_CONSUMER_MIN_ASSIGNMENT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.min.assignment.interval.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The minimum of group.consumer.assignment.interval.ms, and of consumer.assignment.interval.ms of"
                    + " individual groups."));
    static final Setting GROUP_CONSUMER_MAX_ASSIGNMENT_INTERVAL_MS = add(Setting.int32(
            "group.consumer.max.assignment.interval.ms",
            MS,
            "15000",
            0,
            NO_LIMIT,
            "The maximum of group.consumer.assignment.interval.ms, and of consumer.assignment.interval.ms of"
                    + " individual groups."));
    static final Setting GROUP_STREAMS_SESSION_TIMEOUT_MS = add(Setting.int32(
            "group.streams.session.timeout.ms",
            MS,
            "45000",
            1,
            NO_LIMIT,
            "The time after which a member of a streams group (KIP-1071) is removed if it sends no heartbeat."));
    static final Setting GROUP_STREAMS_MIN_SESSION_TIMEOUT_MS = add(
            Setting.int32(
                    "group.streams.min.session.timeout.ms",
                    MS,
                    "45000",
                    1,
                    NO_LIMIT,
                    "The minimum of group.streams.session.timeout.ms, and of streams.session.timeout.ms of individual groups."));
    static final Setting GROUP_STREAMS_MAX_SESSION_TIMEOUT_MS = add(
            Setting.int32(
                    "group.streams.max.session.timeout.ms",
                    MS,
                    "60000",
                    1,
                    NO_LIMIT,
                    "The maximum of group.streams.session.timeout.ms, and of streams.session.timeout.ms of individual groups."));
    static final Setting GROUP_STREAMS_HEARTBEAT_INTERVAL_MS = add(Setting.int32(
            "group.streams.heartbeat.interval.ms",
            MS,
            "5000",
            1,
            NO_LIMIT,
            "The interval at which members of a streams group send heartbeats."));
    static final Setting GROUP_STREAMS_MIN_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "group.streams.min.heartbeat.interval.ms",
                    MS,
                    "5000",
                    1,
                    NO_LIMIT,
                    "The minimum of group.streams.heartbeat.interval.ms, and of streams.heartbeat.interval.ms of individual groups."));
    static final Setting GROUP_STREAMS_MAX_HEARTBEAT_INTERVAL_MS = add(
            Setting.int32(
                    "group.streams.max.heartbeat.interval.ms",
                    MS,
                    "15000",
                    1,
                    NO_LIMIT,
                    "The maximum of group.streams.heartbeat.interval.ms, and of streams.heartbeat.interval.ms of individual groups."));
    static final Setting GROUP_STREAMS_ASSIGNMENT_INTERVAL_MS = add(Setting.int32(
            "group.streams.assignment.interval.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The minimum time between two assignments of a streams group (Kafka: 1000)."));
    static final Setting GROUP_STREAMS_MIN_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "group.streams.min.assignment.interval.ms",
                    MS,
                    "0",
                    0,
                    NO_LIMIT,
                    "The minimum of group.streams.assignment.interval.ms, and of streams.assignment.interval.ms of individual groups."));
    static final Setting GROUP_STREAMS_MAX_ASSIGNMENT_INTERVAL_MS = add(
            Setting.int32(
                    "group.streams.max.assignment.interval.ms",
                    MS,
                    "15000",
                    0,
                    NO_LIMIT,
                    "The maximum of group.streams.assignment.interval.ms, and of streams.assignment.interval.ms of individual groups."));
    static final Setting GROUP_STREAMS_INITIAL_REBALANCE_DELAY_MS = add(Setting.int32(
            "group.streams.initial.rebalance.delay.ms",
            MS,
            "0",
            0,
            NO_LIMIT,
            "The time that an empty streams group waits for more members before it assigns tasks (Kafka: 3000)."));
    static final Setting GROUP_STREAMS_MAX_SIZE = add(Setting.int32(
            "group.streams.max.size",
            NONE,
            ANY_COUNT,
            1,
            NO_LIMIT,
            "The maximum number of members in a streams group. Each stream thread is a member."));
    static final Setting GROUP_STREAMS_NUM_STANDBY_REPLICAS = add(Setting.int32(
            "group.streams.num.standby.replicas",
            NONE,
            "0",
            0,
            NO_LIMIT,
            "The number of standby tasks for each stateful task of a streams group."));
    static final Setting GROUP_STREAMS_MAX_STANDBY_REPLICAS = add(
            Setting.int32(
                    "group.streams.max.standby.replicas",
                    NONE,
                    "2",
                    0,
                    NO_LIMIT,
                    "The maximum of group.streams.num.standby.replicas, and of streams.num.standby.replicas of individual groups."));
    static final Setting GROUP_STREAMS_RACK_AWARE_ASSIGNMENT_TAGS = add(Setting.list(
            "group.streams.rack.aware.assignment.tags",
            "",
            List.of(),
            "The keys of the client tags in which the instances with the copies of a task should differ."));
    static final Setting GROUP_STREAMS_ASSIGNORS = add(Setting.list(
            "group.streams.assignors",
            "sticky",
            List.of("sticky"),
            "The task assignors of streams groups. Custom assignors are not supported."));
    static final Setting GROUP_PENDING_MAX_BYTES = add(Setting.int64(
            "group.coordinator.pending.max.bytes",
            BYTES,
            "64mb",
            1 << 20,
            NO_LIMIT,
            "The maximum size of the requests that wait for the group coordinator. Further requests are"
                    + " rejected with a retriable error."));
    static final Setting OFFSET_METADATA_MAX_BYTES = add(Setting.int32(
            "offset.metadata.max.bytes",
            BYTES,
            "4096",
            0,
            NO_LIMIT,
            "The maximum size of the metadata that a client can store with a committed offset."));
    static final Setting OFFSETS_RETENTION_MINUTES = add(Setting.int32(
            "offsets.retention.minutes",
            MINUTES,
            "10080",
            1,
            NO_LIMIT,
            "The time for which committed offsets are kept after the last member has left the group."
                    + " The offsets of stream applications and sink connectors do not expire."));
    static final Setting OFFSETS_RETENTION_CHECK_INTERVAL_MS = add(Setting.int64(
            "offsets.retention.check.interval.ms",
            MS,
            "600000",
            1,
            NO_LIMIT,
            "The interval between two checks for expired offsets."));
    static final Setting OFFSETS_TOPIC_PARTITIONS = add(Setting.int32(
            "offsets.topic.num.partitions",
            NONE,
            "4",
            1,
            NO_LIMIT,
            "The number of partitions of __consumer_offsets when it is created (in a cluster and in Kafka: 50)."));
    static final Setting OFFSETS_TOPIC_REPLICATION_FACTOR = add(
            Setting.int32(
                    "offsets.topic.replication.factor",
                    NONE,
                    "3",
                    1,
                    Short.MAX_VALUE,
                    "The replication factor of __consumer_offsets. If it is not set, a cluster uses 3, or the number of its brokers if that is lower. A single node always uses 1."));
    static final Setting OFFSETS_TOPIC_SEGMENT_BYTES = add(Setting.int32(
            "offsets.topic.segment.bytes",
            BYTES,
            "104857600",
            1 << 20,
            NO_LIMIT,
            "The segment size of __consumer_offsets."));

    static final Setting TRANSACTION_MAX_TIMEOUT_MS = add(Setting.int32(
            "transaction.max.timeout.ms",
            MS,
            "900000",
            1,
            NO_LIMIT,
            "The maximum transaction.timeout.ms that a producer can request. A transaction that is open for"
                    + " longer than its timeout is aborted."));
    static final Setting TRANSACTIONAL_ID_EXPIRATION_MS = add(Setting.int64(
            "transactional.id.expiration.ms",
            MS,
            "604800000",
            1,
            NO_LIMIT,
            "The time for which a transactional id is kept after its last use."));
    static final Setting TRANSACTION_EXPIRATION_CHECK_INTERVAL_MS = add(Setting.int64(
            "transaction.remove.expired.transaction.cleanup.interval.ms",
            MS,
            "3600000",
            1,
            NO_LIMIT,
            "The interval between two checks for expired transactional ids."));
    static final Setting TRANSACTION_PENDING_MAX_BYTES = add(Setting.int64(
            "transaction.coordinator.pending.max.bytes",
            BYTES,
            "16mb",
            1 << 20,
            NO_LIMIT,
            "The maximum size of the requests that wait for the transaction coordinator. Further requests are"
                    + " rejected with a retriable error."));
    static final Setting UNCOMMITTED_MAX_BYTES = add(Setting.int64(
            "uncommitted.max.bytes",
            BYTES,
            "1gb",
            1 << 16,
            1 << 30,
            "The maximum size of a transaction of an in-process producer. Such a transaction is kept in memory"
                    + " until it is committed."));
    static final Setting TRANSACTION_TOPIC_PARTITIONS = add(Setting.int32(
            "transaction.state.log.num.partitions",
            NONE,
            "4",
            1,
            NO_LIMIT,
            "The number of partitions of __transaction_state when it is created (in a cluster and in Kafka: 50)."));
    static final Setting TRANSACTION_TOPIC_MIN_ISR = add(Setting.int32(
            "transaction.state.log.min.isr",
            NONE,
            "2",
            1,
            NO_LIMIT,
            "The min.insync.replicas of __transaction_state when a cluster creates it."));
    static final Setting TRANSACTION_TOPIC_REPLICATION_FACTOR = add(
            Setting.int32(
                    "transaction.state.log.replication.factor",
                    NONE,
                    "3",
                    1,
                    Short.MAX_VALUE,
                    "The replication factor of __transaction_state. If it is not set, a cluster uses 3, or the number of its brokers if that is lower. A single node always uses 1."));
    static final Setting TRANSACTION_TOPIC_SEGMENT_BYTES = add(Setting.int32(
            "transaction.state.log.segment.bytes",
            BYTES,
            "104857600",
            1 << 20,
            NO_LIMIT,
            "The segment size of __transaction_state."));

    static {
        for (TopicSetting topicSetting : TopicSettings.all().values()) {
            topicSetting.brokerSettings().forEach(BrokerSettings::add);
        }
        ShareSettings.all().forEach(BrokerSettings::add);
        AuthenticationSettings.all().forEach(BrokerSettings::add);
        add(TopicSettings.INTERNAL_SEGMENT_BYTES);
        AuthorizerConfig.SETTINGS.forEach(BrokerSettings::add);
        QuotaConfig.SETTINGS.forEach(BrokerSettings::add);
        LimitSettings.forEach(BrokerSettings::add);
        ClusterSettings.all().forEach(BrokerSettings::add);
    }

    private BrokerSettings() {}

    static Map<String, Setting> all() {
        return TABLE;
    }

    /** Returns the definition of a key, which may have the prefix of a listener, or null if there is none. */
    static @Nullable Setting find(String key) {
        Setting setting = TABLE.get(key);
        return setting != null ? setting : AuthenticationSettings.prefixed(key);
    }

    private static Setting text(String name, @Nullable String defaultText, String documentation) {
        return new Setting(name, ConfigType.STRING, NONE, defaultText, 0, 0, List.of(), documentation);
    }

    private static Setting ofRegistry(String name, ConfigType type, String what) {
        String documentation = what + ", if the console uses another schema registry than that of the cluster.";
        return add(new Setting("console.schema.registry." + name, type, NONE, null, 0, 0, List.of(), documentation));
    }

    private static Setting add(Setting setting) {
        TABLE.put(setting.name(), setting);
        return setting;
    }
}
