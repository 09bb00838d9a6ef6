/**
 * Indexes the times at which each key has entries in a window or session store. The task's thread owns an index.
 */
@NullMarked
package io.splashdam.state.index;

import org.jspecify.annotations.NullMarked;
