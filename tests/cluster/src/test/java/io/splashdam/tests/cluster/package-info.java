/**
 * Soak tests of clusters whose nodes are real processes of Splashdam and of Apache Kafka.
 *
 * <pre>
 *   FaultRounds ─signals─► ProcessCluster ◄─Kafka's clients─ Load ─at the end─► StoredRecords
 * </pre>
 */
package io.splashdam.tests.cluster;
