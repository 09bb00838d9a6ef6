/**
 * Lets a source pass many lines of a file at once, without an object for each of them (docs/internals/design/files.md). All objects are owned by
 * the thread of the source.
 */
@NullMarked
package io.splashdam.pipeline.internal.lines;

import org.jspecify.annotations.NullMarked;
