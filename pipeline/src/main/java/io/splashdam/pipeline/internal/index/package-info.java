/**
 * Looks up what is known about many ids or rows, without a limit by the heap. An index is derived from a topic, and lasts only as long
 * as the thread that has built it uses it.
 */
@NullMarked
package io.splashdam.pipeline.internal.index;

import org.jspecify.annotations.NullMarked;
