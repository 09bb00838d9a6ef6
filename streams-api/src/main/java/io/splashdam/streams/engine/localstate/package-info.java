/**
 * Keeps the stores of an instance in its state directory. Opens their databases, reports their restoration to the
 * application's listeners, and flushes them to disk.
 *
 * <p>The threads of an instance share {@link AppStores}, which is thread-safe. {@link StoreFlushes} has threads of its own.
 */
@NullMarked
package io.splashdam.streams.engine.localstate;

import org.jspecify.annotations.NullMarked;
