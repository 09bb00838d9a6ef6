/**
 * Holds the values of event time that tasks pass to each other or commit: watermarks, held timestamps and stream times.
 *
 * <p>The package {@code order} carries these values with the records, and {@code time} advances them. It has no threads, clocks or I/O.
 */
@NullMarked
package io.splashdam.streams.engine.watermark;

import org.jspecify.annotations.NullMarked;
