/**
 * Runs brokers of Splashdam or Apache Kafka in processes of their own, on the loopback interface.
 *
 * <pre>
 *   Workspace (directory, child processes) ◄─ LocalCluster ─► Product: SplashdamProduct │ KafkaProduct
 * </pre>
 *
 * The command's thread owns the clusters. A shutdown hook may close the {@code Workspace} at any time.
 */
@NullMarked
package io.splashdam.perf.cluster;

import org.jspecify.annotations.NullMarked;
