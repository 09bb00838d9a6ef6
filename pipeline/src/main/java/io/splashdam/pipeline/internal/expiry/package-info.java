/**
 * Lets the records of a pipeline expire by the time of their writing on Apache Kafka, whose own retention would delete old events
 * at once (docs/internals/design/retention.md). Our brokers do that themselves.
 *
 * <pre>
 *   a new topic ─► BrokerRetention marks it, so that the brokers keep all its records
 *   TopicExpiry ─► notes its end offsets in WriteTimes ─► deletes the records that are old and have been read
 * </pre>
 *
 * <p>In a service, {@link io.splashdam.pipeline.internal.expiry.TopicExpiry} has one thread.
 */
@NullMarked
package io.splashdam.pipeline.internal.expiry;

import org.jspecify.annotations.NullMarked;
