/**
 * Lets the records of a pipeline expire by the time of their writing on Apache Kafka, whose own retention would delete old events
 * at once (docs/internals/design/retention.md). Our brokers do that themselves, except for results that have yet to be sent.
 *
 * <pre>
 *   a new topic ─► BrokerRetention marks it, so that the brokers keep all its records
 *   TopicExpiry ─► notes its end offsets in WriteTimes ─► deletes the records that are old and have been read
 * </pre>
 *
 * <p>In a service, each {@link io.splashdam.pipeline.internal.expiry.Repetitions} has one thread.
 */
@NullMarked
package io.splashdam.pipeline.internal.expiry;

import org.jspecify.annotations.NullMarked;
