/**
 * Sends rows and watermarks through repartition topics, with {@code exchange=packed} (ADR 89). All state belongs to a
 * stream thread.
 *
 * <pre>
 *   sinks of all tasks ─► PackedTopic ══ blocks ══► queue of the partition ─► rows ─► task
 *   TopicWatermarks ──────────┘                           └─► UpstreamWatermarks ─► TopicWatermarks
 * </pre>
 */
@NullMarked
package io.splashdam.streams.engine.exchange;

import org.jspecify.annotations.NullMarked;
