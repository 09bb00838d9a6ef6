/**
 * Replaces the records of a source by a new reading of its origin, and keeps all other records of its topic
 * (docs/internals/design/recalculation.md). Used by the thread that recalculates.
 *
 * <pre>
 *   origin ─► DryReading ─┐
 *                         ├─► OriginComparison: what is gone, new and kept ─► TopicRewrite
 *   topic ──► InputTopic ─┘
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.reread;

import org.jspecify.annotations.NullMarked;
