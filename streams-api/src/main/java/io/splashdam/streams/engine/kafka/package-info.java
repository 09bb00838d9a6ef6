/**
 * Runs an application on a cluster that supports Kafka's protocol, through the official clients.
 *
 * <pre>
 *   KafkaConsumer ─ records ─► KafkaSource ─ columns over the fetched bytes ─► tasks
 *   tasks ─► KafkaTransaction ─ send … sendOffsetsToTransaction ─ commitTransaction ─► cluster
 *                  └─ response lost: a new producer ends the transaction, the group's offsets show its result
 *   ClassicMember, StreamsMember: sources whose partitions a group assigns
 *   Admin: topics, offsets, log end offsets
 * </pre>
 *
 * <p>This is the only package that uses {@code org.apache.kafka.clients}, which the application must have on its class
 * path. Each stream thread owns its source and its transaction. The threads share the cluster and its Admin client.
 */
@NullMarked
package io.splashdam.streams.engine.kafka;

import org.jspecify.annotations.NullMarked;
