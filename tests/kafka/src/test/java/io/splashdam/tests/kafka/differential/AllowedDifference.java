package io.splashdam.tests.kafka.differential;

import java.util.regex.Pattern;

/**
 * The differences between the responses of Splashdam and Kafka that are allowed, with their reasons. {@code
 * docs/reference/compatibility.md} contains this table.
 *
 * <p>The test also fails if a difference no longer exists.
 */
enum AllowedDifference {
    DURABILITY(
            ".*",
            ".*configs(\\.count|\\[durability].*)",
            "topic configs",
            "additionally returns `durability`",
            "Kafka has no such config"),
    MIN_INSYNC_REPLICAS(
            ".*",
            ".*configs\\[min.insync.replicas]\\.(configSource|synonyms.*)",
            "source of `min.insync.replicas`",
            "default value; Kafka: dynamic default of the cluster",
            "Kafka sets it for the cluster when it formats its storage (KIP-966)"),
    ID_OF_WHAT_IS_VALIDATED(
            "(only validate|random CreateTopics .*) v7",
            ".*topicId",
            "CreateTopics with `validateOnly`",
            "no topic id; Kafka returns one",
            "the topic does not exist, so the id would be meaningless"),
    START_OF_A_REFUSED_BATCH(
            "produce .*",
            ".*partitionResponses.*logStartOffset",
            "Produce, log start offset of a rejected batch",
            "-1; Kafka returns the log start offset",
            "clients do not use it"),
    TIME_OF_A_REPEATED_BATCH(
            "produce sequence \\d again.*",
            ".*logAppendTimeMs",
            "Produce, append time of a duplicate batch",
            "-1; Kafka returns the time of the original batch",
            "with CreateTime, all other responses contain -1 as well"),
    HALF_A_BATCH(
            "produce half a batch.*",
            ".*errorCode",
            "Produce of a truncated batch",
            "CORRUPT_MESSAGE; Kafka: INVALID_RECORD",
            "the data is damaged, so a retry may help"),
    UNKNOWN_CODEC(
            "produce an unknown codec.*",
            ".*errorCode",
            "Produce with an unknown compression type",
            "INVALID_RECORD; Kafka: UNKNOWN_SERVER_ERROR",
            "the error is in the request"),
    STAMPED_BY_THE_CLIENT(
            "produce a batch that is stamped already.*",
            ".*(errorCode|baseOffset)",
            "Produce of a batch that is marked as LogAppendTime",
            "INVALID_TIMESTAMP; Kafka accepts it unless the topic uses LogAppendTime",
            "only the broker may set this timestamp type"),
    TRANSACTIONAL_BATCH(
            "produce a transactional batch.*",
            ".*errorCode",
            "Produce of a transactional batch without a transactional id",
            "INVALID_RECORD; Kafka: TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
            "the batch contradicts the request; this is not a matter of authorization"),
    FIRST_TRANSACTIONAL_ID(
            "find the coordinator of a transaction v1",
            "errorCode|host|nodeId|port",
            "FindCoordinator for the first transactional id",
            "returns the broker; Kafka: COORDINATOR_NOT_AVAILABLE",
            "Kafka creates `__transaction_state` after its response, and the client has to retry; Splashdam creates it before"),
    PRODUCE_OF_NULL(
            "produce null.*",
            ".*",
            "Produce with null instead of records",
            "INVALID_RECORD; Kafka closes the connection",
            "an error code is more helpful"),
    NO_ABORTED_TRANSACTIONS(
            "fetch an unknown .*|random Fetch .*",
            ".*abortedTransactions(\\.count)?",
            "Fetch of an unknown partition, aborted transactions",
            "null; Kafka returns an empty list",
            "both mean that there are none"),
    UNKNOWN_ISOLATION(
            "fetch with an unknown isolation.*",
            ".*",
            "Fetch with an isolation level above 1",
            "reads uncommitted records; Kafka: UNKNOWN_SERVER_ERROR",
            "no client sends it"),
    UNKNOWN_OPERATION(
            "an unknown operation.*",
            ".*errorCode",
            "IncrementalAlterConfigs with an unknown operation",
            "INVALID_REQUEST; Kafka: UNKNOWN_SERVER_ERROR",
            "the error is in the request"),
    DURATION_OF_WHAT_IS_NOT_OPEN(
            "list what is (old|open at all).*",
            "transactionStates.*",
            "ListTransactions with a duration filter",
            "returns transactions that have been open for longer; Kafka also returns ids without an open transaction",
            "the filter is meant for running transactions (KIP-994)"),
    ID_OF_A_TRANSACTION_THAT_IS_OPEN(
            "commit offsets (as a producer of no id|without an id).*",
            ".*errorCode",
            "TxnOffsetCommit with another transactional id than that of the producer's open transaction",
            "rejected; Kafka does not check the id once the partition belongs to the transaction",
            "Splashdam asks the transaction coordinator each time"),
    MARKER_OF_NOTHING(
            "describe the producers after markers of nothing.*",
            ".*activeProducers.*",
            "WriteTxnMarkers if the producer has no open transaction",
            "NONE, and nothing is written; Kafka writes a marker",
            "the marker would have no effect, and the coordinator fences late producers"),
    LATE_MARKER(
            "mark with an older epoch.*",
            ".*errorCode",
            "WriteTxnMarkers with an older epoch",
            "INVALID_PRODUCER_EPOCH; Kafka: UNKNOWN_SERVER_ERROR",
            "the error code names the cause"),
    PARTITIONS_OF_OWN_TOPICS(
            "(random CreatePartitions|only validate more partitions of groups) .*",
            "results\\[__consumer_offsets]\\.errorCode",
            "CreatePartitions for `__consumer_offsets`",
            "INVALID_REQUEST; Kafka adds the partitions",
            "the number of partitions determines where the offsets of a group are stored, so Kafka no longer finds them"),
    SYNONYM_OF_A_DEFAULT(
            "random DescribeConfigs .*",
            ".*configs\\[(retention|segment|segment\\.jitter|flush)\\.ms]\\.synonyms.*",
            "DescribeConfigs with synonyms, for defaults of `retention.ms`, `segment.ms`, `segment.jitter.ms` and `flush.ms`",
            "returns the broker config that the default comes from; Kafka returns none",
            "Kafka only considers the first of several broker configs"),
    GREATEST_TIMESTAMP_OF_A_DELETED_RECORD(
            "(random ListOffsets|greatest time after a deletion) .*",
            ".*partitions\\[0]\\.(offset|timestamp|leaderEpoch)",
            "ListOffsets for the greatest timestamp (-3), if its record was deleted",
            "returns the greatest timestamp of the remaining records; Kafka returns the deleted record",
            "the returned offset can be fetched"),
    SETTINGS_OF_OTHER_GROUPS(
            "describe all of a group.*",
            ".*configs(\\.count|\\[(share\\.assignor|errors|consumer\\.assignor)\\..*)",
            "group configs for dead letters",
            "INVALID_CONFIG, and not described",
            "dead letter topics are not supported"),
    FIRST_ENDPOINT_EPOCH(
            "streams: .*",
            "endpointInformationEpoch",
            "epoch of the endpoint information in StreamsGroupHeartbeat",
            "starts at a random number; Kafka starts at 0",
            "members then notice that a new coordinator has other information"),
    REPEATED_NAME(
            "random (DescribeGroups|ConsumerGroupDescribe|DescribeTransactions|DescribeProducers) .*",
            "(groups|transactionStates|topics\\[.*]\\.partitions)(\\.count|\\[[^]]*#\\d+].*)",
            "descriptions of groups, transactions or producers, if the request repeats a name",
            "one description; Kafka repeats it",
            "a small request could otherwise cause a huge response"),
    NO_MARKER_WITHOUT_RECORDS(
            "(see where the log ends|write without adding) .*",
            ".*(partitions|partitionResponses)\\[1]\\.(offset|baseOffset)",
            "end offset of a partition that was added to a transaction, but not written to",
            "unchanged; Kafka writes a marker",
            "there are no records to commit or abort"),
    SHORT_SHARE_HEARTBEATS(
            "(join a share group|share a missing topic too) .*",
            "heartbeatIntervalMs",
            "heartbeat interval of a member of a share group that waits for partitions",
            "shorter than the setting at first",
            "a new worker gets its first record without waiting for five seconds"),
    REPEATED_SHARE_ASSIGNMENT(
            "beat in the previous epoch of a share group .*",
            "assignment.*",
            "ShareGroupHeartbeat with the previous member epoch",
            "returns the assignment again; Kafka returns none",
            "the member has missed the response that contained it"),
    SHARE_OFFSETS_OF_NO_GROUP(
            "describe share offsets without a group .*",
            "groups.*",
            "DescribeShareGroupOffsets with an empty group id",
            "no offsets; Kafka: UNKNOWN_SERVER_ERROR",
            "both brokers return no offsets for other unknown groups"),
    CURRENT_START_OFFSET(
            "describe the (lag|end) of the queue .*",
            ".*startOffset",
            "start offset in DescribeShareGroupOffsets",
            "follows the last acknowledgement; in Kafka it is one acknowledgement behind",
            "the start offset is stored with the acknowledgement that moves it; the lag is the same"),
    ADJACENT_ACQUIRED_RECORDS(
            "acquire as another member .*",
            ".*acquiredRecords.*",
            "adjacent acquired records with the same delivery count",
            "one range; Kafka may return several",
            "the member gets the same records");

    private final Pattern step;
    private final Pattern path;
    private final String what;
    private final String ours;
    private final String reason;

    AllowedDifference(String step, String path, String what, String ours, String reason) {
        this.step = Pattern.compile(step);
        this.path = Pattern.compile(path);
        this.what = what;
        this.ours = ours;
        this.reason = reason;
    }

    boolean covers(Difference difference) {
        return step.matcher(difference.step()).matches()
                && path.matcher(difference.path()).matches();
    }

    /** Returns the difference as a row of the table. */
    String row() {
        return "| " + what + " | " + ours + " | " + reason + " |";
    }
}
