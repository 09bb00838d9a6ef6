/**
 * Opens the stores of a task, and runs those that the application has implemented (docs/internals/design/stores.md). It
 * also has the temporary file that orders the keys of a large store (docs/internals/design/operators.md).
 *
 * <pre>
 *   processor ─────────────────────────► store of a StoreBuilder ─┐
 *   operator of the DSL ─► cache ─► BytesTable ─► store of bytes ─┴─► OwnStoreContext ─► changelog
 * </pre>
 *
 * <p>The objects of a task are owned by the thread that restores it, and then by the thread that runs it.
 */
@NullMarked
package io.splashdam.streams.engine.stores.own;

import org.jspecify.annotations.NullMarked;
