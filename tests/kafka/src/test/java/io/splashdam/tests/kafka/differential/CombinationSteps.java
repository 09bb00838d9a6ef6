package io.splashdam.tests.kafka.differential;

import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.message.ApiMessageType;

/**
 * Random requests of all APIs that break several rules at once, to compare the order in which both brokers validate
 * requests. The same seed generates the same requests.
 *
 * <p>The options are {@code -Dcombinations.count} and {@code -Dcombinations.seed}.
 */
final class CombinationSteps {
    static final long SEED = Long.getLong("combinations.seed", 1);
    private static final int COUNT = Integer.getInteger("combinations.count", 60);

    private static final int ROUNDS_PER_MEMBER = 10;
    private static final int REBALANCE_TIMEOUT_MS = 2_000;

    /** APIs that the broker handles itself. */
    private static final List<ApiMessageType> RECORDS = List.of(
            ApiMessageType.METADATA,
            ApiMessageType.LIST_OFFSETS,
            ApiMessageType.OFFSET_FOR_LEADER_EPOCH,
            ApiMessageType.PRODUCE,
            ApiMessageType.FETCH,
            ApiMessageType.DELETE_RECORDS,
            ApiMessageType.DESCRIBE_CONFIGS,
            ApiMessageType.DESCRIBE_LOG_DIRS,
            ApiMessageType.DESCRIBE_QUORUM,
            ApiMessageType.DESCRIBE_CLUSTER,
            ApiMessageType.DESCRIBE_PRODUCERS,
            ApiMessageType.DESCRIBE_TOPIC_PARTITIONS,
            ApiMessageType.LIST_CONFIG_RESOURCES);

    /** APIs that the group coordinator handles. The requests do not change the members. */
    private static final List<ApiMessageType> GROUPS = List.of(
            ApiMessageType.FIND_COORDINATOR,
            ApiMessageType.HEARTBEAT,
            ApiMessageType.SYNC_GROUP,
            ApiMessageType.OFFSET_COMMIT,
            ApiMessageType.OFFSET_FETCH,
            ApiMessageType.OFFSET_DELETE,
            ApiMessageType.DELETE_GROUPS,
            ApiMessageType.DESCRIBE_GROUPS,
            ApiMessageType.CONSUMER_GROUP_DESCRIBE,
            ApiMessageType.LIST_GROUPS);

    private static final List<ApiMessageType> MEMBERS =
            List.of(ApiMessageType.JOIN_GROUP, ApiMessageType.LEAVE_GROUP, ApiMessageType.CONSUMER_GROUP_HEARTBEAT);

    private static final List<ApiMessageType> TRANSACTIONS = List.of(
            ApiMessageType.INIT_PRODUCER_ID,
            ApiMessageType.ADD_PARTITIONS_TO_TXN,
            ApiMessageType.ADD_OFFSETS_TO_TXN,
            ApiMessageType.TXN_OFFSET_COMMIT,
            ApiMessageType.END_TXN,
            ApiMessageType.DESCRIBE_TRANSACTIONS,
            ApiMessageType.LIST_TRANSACTIONS);

    /**
     * APIs that Kafka's controller handles. The broker learns of the changes later, so they must be the last requests.
     */
    private static final List<ApiMessageType> CONTROLLER = List.of(
            ApiMessageType.CREATE_TOPICS,
            ApiMessageType.CREATE_PARTITIONS,
            ApiMessageType.DELETE_TOPICS,
            ApiMessageType.ALTER_CONFIGS,
            ApiMessageType.INCREMENTAL_ALTER_CONFIGS,
            ApiMessageType.ELECT_LEADERS,
            ApiMessageType.UPDATE_FEATURES);

    /**
     * The lowest versions to use. Older ones have no rebalance timeout, so that a rebalance would take minutes, or
     * always create the topic after the response.
     */
    private static final Map<ApiMessageType, Integer> LOWEST =
            Map.of(ApiMessageType.JOIN_GROUP, 1, ApiMessageType.METADATA, 4);

    private CombinationSteps() {}

    static void add(Script script) {
        script.coordinated("rg", "rh", "rc").known("t1", "byhand", "compacted", "__consumer_offsets");
        add(script, RECORDS);
        joinStatically(script);
        beginTransactions(script);
        add(script, GROUPS);
        add(script, TRANSACTIONS);
        add(script, MEMBERS);
        add(script, CONTROLLER);
    }

    private static void joinStatically(Script script) {
        script.ask(
                        "join of a stable member",
                        5,
                        side -> GroupSteps.joining("rg", "", 300_000)
                                .setGroupInstanceId("i")
                                .setRebalanceTimeoutMs(REBALANCE_TIMEOUT_MS),
                        GroupSteps::learnMember)
                .ask(
                        "sync of a stable member",
                        5,
                        side -> GroupSteps.syncing(side, 0).setGroupId("rg").setGroupInstanceId("i"));
    }

    private static void beginTransactions(Script script) {
        TransactionProducerSteps.begin(script.transacting("rt"), "rt");
        TransactionProducerSteps.begin(script, "ru");
    }

    private static void add(Script script, List<ApiMessageType> apis) {
        Random random = new Random(SEED);
        for (int i = 0; i < COUNT; i++) {
            for (ApiMessageType api : apis) {
                int lowest = LOWEST.getOrDefault(api, (int) api.lowestSupportedVersion());
                short version = (short) (lowest + random.nextInt(api.highestSupportedVersion(false) - lowest + 1));
                long seed = random.nextLong();
                script.ask("random " + api.name + " " + i, version, side -> RandomRequest.of(api, version, seed, side));
                if (apis == TRANSACTIONS) {
                    script.notEnding("rt", "ru");
                } else if (apis == MEMBERS) {
                    // The brokers get a request at different times, between which a timeout might expire.
                    script.notRebalancing();
                }
            }
            if (apis == MEMBERS && i % ROUNDS_PER_MEMBER == 0) {
                // Random members do not send SyncGroup, so their groups are soon empty again.
                joinStatically(script);
            }
        }
    }
}
