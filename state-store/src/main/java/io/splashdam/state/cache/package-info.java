/**
 * Holds the changed and recently used entries of a store on the heap, and limits their size. The task's thread changes
 * a cache. All threads share the pool of memory.
 */
@NullMarked
package io.splashdam.state.cache;

import org.jspecify.annotations.NullMarked;
