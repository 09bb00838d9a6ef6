package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.config.setting.Unit;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Budgets;
import java.util.List;
import java.util.function.Consumer;

/** Defines the limits on the state that clients create. By default, half of the heap is left for requests. */
final class LimitSettings {
    /** The size of a producer's state in one partition, with five batches and its slots in the table. */
    private static final int PRODUCER_STATE_BYTES = 216;

    private static final Limit TOTAL = limit(
            "client.state.max.bytes",
            45,
            Unit.BYTES,
            "The maximum memory for producers, groups, offsets, transactional ids, fetch sessions, topics and schemas together.");
    private static final Limit PRODUCERS = limit(
            "max.producer.states",
            20,
            Unit.NONE,
            "The maximum number of idempotent and transactional producers that the broker remembers. A producer counts"
                    + " once for each partition.");
    private static final Limit MEMBERS = limit(
            "group.coordinator.members.max.bytes",
            15,
            Unit.BYTES,
            "The maximum size of all groups, with the names, subscriptions and assignments of their members.");
    private static final Limit OFFSETS = limit(
            "group.coordinator.offsets.max.bytes",
            25,
            Unit.BYTES,
            "The maximum size of all committed offsets, including those in open transactions.");
    private static final Limit TRANSACTIONS = limit(
            "transaction.coordinator.ids.max.bytes",
            10,
            Unit.BYTES,
            "The maximum size of all transactional ids, with the partitions of their open transactions.");
    private static final Limit SHARE_STATE = limit(
            "share.coordinator.state.max.bytes",
            10,
            Unit.BYTES,
            "The maximum size of the delivery state that the share coordinator keeps for all share groups.");
    private static final Limit SHARE_PARTITIONS = limit(
            "share.partitions.max.bytes",
            8,
            Unit.BYTES,
            "The maximum memory for share sessions, and for the locks of the records that their members hold.");
    private static final Limit FETCH_SESSIONS =
            limit("fetch.sessions.max.bytes", 4, Unit.BYTES, "The maximum size of all fetch sessions.");
    private static final Limit TOPICS = limit(
            "topics.max.bytes",
            28,
            Unit.BYTES,
            "The maximum memory for topics, partitions, and the settings of topics and groups. It does not limit"
                    + " records.");
    private static final Limit SCHEMAS = limit(
            "schemas.max.bytes",
            15,
            Unit.BYTES,
            "The maximum memory for the schemas and subjects of the schema registry.");
    private static final Limit REPORTS = limit(
            "console.reports.max.bytes",
            3,
            Unit.BYTES,
            "The maximum memory for the topologies and metrics that applications in other processes send for the console.");
    private static final Limit SECURITY =
            limit("security.metadata.max.bytes", 3, Unit.BYTES, "The maximum size of all ACLs, users and quotas.");

    private record Limit(Setting setting, int heapPercent, int unitBytes) {
        Budget budget(Settings settings, Machine machine, Consumer<Budget.Shortage> listener) {
            return new Budget(setting.name(), value(settings, machine), listener);
        }

        Budget partOf(Budget total, Settings settings, Machine machine) {
            return total.newPart(setting.name(), value(settings, machine), unitBytes);
        }

        private long value(Settings settings, Machine machine) {
            long given = settings.int64(setting);
            return given >= 0 ? given : machine.maxHeapBytes() / 100 * heapPercent / unitBytes;
        }
    }

    private LimitSettings() {}

    private static Limit limit(String name, int heapPercent, Unit unit, String documentation) {
        String text = documentation + " -1 means what fits into " + heapPercent + " % of the maximum heap size.";
        return new Limit(
                Setting.int64(name, unit, "-1", -1, Double.MAX_VALUE, text),
                heapPercent,
                unit == Unit.BYTES ? 1 : PRODUCER_STATE_BYTES);
    }

    static void forEach(Consumer<Setting> action) {
        for (Limit limit : List.of(
                TOTAL,
                PRODUCERS,
                MEMBERS,
                OFFSETS,
                TRANSACTIONS,
                SHARE_STATE,
                SHARE_PARTITIONS,
                FETCH_SESSIONS,
                TOPICS,
                SCHEMAS,
                REPORTS,
                SECURITY)) {
            action.accept(limit.setting());
        }
    }

    static Budgets budgets(Settings settings, Machine machine, Consumer<Budget.Shortage> listener) {
        Budget total = TOTAL.budget(settings, machine, listener);
        return new Budgets(
                total,
                PRODUCERS.partOf(total, settings, machine),
                MEMBERS.partOf(total, settings, machine),
                OFFSETS.partOf(total, settings, machine),
                TRANSACTIONS.partOf(total, settings, machine),
                SHARE_STATE.partOf(total, settings, machine),
                new Budget(
                        ShareSettings.MAX_SHARE_SESSIONS.name(),
                        settings.int32(ShareSettings.MAX_SHARE_SESSIONS),
                        listener),
                SHARE_PARTITIONS.partOf(total, settings, machine),
                FETCH_SESSIONS.partOf(total, settings, machine),
                TOPICS.partOf(total, settings, machine),
                SCHEMAS.partOf(total, settings, machine),
                // Reports must not take room from the state that clients need.
                REPORTS.budget(settings, machine, listener),
                // An administrator must be able to lock out the user who has filled the total.
                SECURITY.budget(settings, machine, listener),
                machine.maxHeapBytes());
    }
}
