/**
 * Copies the state of stopped applications, for a savepoint or a rescale (docs/internals/design/backups.md). Used by
 * the caller's thread.
 *
 * <pre>
 *   Savepoint ─► Archive in a directory ─► Rollback ┬─► Copier installs the state
 *   Rescale   ─► Archive in a topic ────────────────┘
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.savepoint;

import org.jspecify.annotations.NullMarked;
