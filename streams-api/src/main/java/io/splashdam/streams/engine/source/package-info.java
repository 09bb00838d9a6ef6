/**
 * Describes where a record of a pipeline's source comes from: its line in a file, and its snapshot. All classes are immutable.
 */
@NullMarked
package io.splashdam.streams.engine.source;

import org.jspecify.annotations.NullMarked;
