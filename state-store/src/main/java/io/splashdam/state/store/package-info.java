/**
 * State stores: bytes by key, with a cache on the heap and a position in a changelog.
 *
 * <pre>
 *   operator ── slot / load / reserve ──►  RawStore (one per store)
 *                                            │ changed and recently used entries: StoreCache, limited in size
 *                                            │ other entries: one multiGet     ▲
 *                                            ▼                                 │ restore
 *   StateStores.commit(positions) ──►  StateBackend (one per task) ◄── changelog
 * </pre>
 *
 * <p>{@link io.splashdam.state.store.RawWindowStore}, {@link io.splashdam.state.store.RawSessionStore} and {@link
 * io.splashdam.state.store.VersionedStore} are views of such a store. Their keys begin with a time segment; see {@link
 * io.splashdam.state.StoreShape}.
 *
 * <p>The task's thread owns all objects. Other threads read a store with {@link io.splashdam.state.store.RawStore#read}.
 * A backend is never ahead of the changelog, because {@link io.splashdam.state.store.StateStores#commit} is called after the
 * changelog records have been committed.
 */
@NullMarked
package io.splashdam.state.store;

import org.jspecify.annotations.NullMarked;
