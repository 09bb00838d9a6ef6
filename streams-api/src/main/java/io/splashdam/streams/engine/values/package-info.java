/**
 * Examines the objects of an application, so that they behave after a store or a repartitioning as they did before
 * (docs/internals/design/serialization.md). Thread-safe. Depends only on Jackson.
 *
 * <pre>
 *   object ─► JsonDoubts ── no doubt ──────────────────────────► write the JSON
 *                 └── doubt ─► read the JSON back ─► Difference ─► write the JSON, or LostValue
 * </pre>
 */
@NullMarked
package io.splashdam.streams.engine.values;

import org.jspecify.annotations.NullMarked;
