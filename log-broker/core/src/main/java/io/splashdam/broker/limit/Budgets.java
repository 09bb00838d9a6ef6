package io.splashdam.broker.limit;

import java.util.List;

/**
 * Holds the budgets of a broker. {@code producers} counts pairs of a producer and a partition, and {@code
 * shareSessions} counts sessions. All others count bytes.
 *
 * @param total all other kinds together, except {@code reports} and {@code security}
 * @param members the groups with their members
 * @param shareState the share partitions in the share coordinator
 * @param shareSessions the number of share sessions
 * @param sharePartitions the partitions of share sessions, and their records in flight
 * @param topics the topics with their partitions, and the settings of topics and groups
 * @param reports what applications in other processes report for the console
 * @param security the users, ACLs and quotas
 * @param heapBytes the maximum heap size
 */
public record Budgets(
        Budget total,
        Budget producers,
        Budget members,
        Budget offsets,
        Budget transactions,
        Budget shareState,
        Budget shareSessions,
        Budget sharePartitions,
        Budget fetchSessions,
        Budget topics,
        Budget schemas,
        Budget reports,
        Budget security,
        long heapBytes) {
    /** Returns budgets that refuse nothing. */
    public static Budgets unlimited() {
        return new Budgets(
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Budget.unlimited(),
                Long.MAX_VALUE);
    }

    /** Returns all budgets. */
    public List<Budget> all() {
        return List.of(
                total,
                producers,
                members,
                offsets,
                transactions,
                shareState,
                shareSessions,
                sharePartitions,
                fetchSessions,
                topics,
                schemas,
                reports,
                security);
    }
}
