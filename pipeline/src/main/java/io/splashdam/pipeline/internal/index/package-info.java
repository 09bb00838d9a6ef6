/**
 * Looks up what is known about many ids or rows, without a limit by the heap. An index is derived from a topic, so it can always be
 * built again. It belongs to the thread that has built it.
 */
@NullMarked
package io.splashdam.pipeline.internal.index;

import org.jspecify.annotations.NullMarked;
