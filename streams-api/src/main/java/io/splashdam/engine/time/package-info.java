/**
 * Windows, watermarks and the serdes of windowed keys.
 *
 * <pre>
 *   TimeWindows       |--size--|            fixed size, aligned to 1970; they overlap if advance &lt; size
 *                         |--size--|
 *   SlidingWindows    [t - difference, t]   one ends at each record, one begins right after it
 *   SessionWindows    [first, last]         until no record follows within the inactivity gap
 *   JoinWindows       [t - before, t + after]
 * </pre>
 *
 * <p>A window closes when stream time has passed its end by the grace period. Records that arrive later are dropped.
 * For sources with {@link io.splashdam.streams.kstream.Watermarks}, the watermark that {@link io.splashdam.engine.time.CombinedWatermark}
 * computes replaces stream time.
 *
 * <p>The package contains no threads and no I/O. All types except {@code CombinedWatermark} are immutable. The
 * semantics, checks and messages of windows are those of Kafka Streams.
 */
@NullMarked
package io.splashdam.engine.time;

import org.jspecify.annotations.NullMarked;
