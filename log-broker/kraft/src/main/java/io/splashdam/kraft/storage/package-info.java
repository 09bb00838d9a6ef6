/**
 * Checks and repairs the files of the metadata log, which Kafka's Raft client would cut silently at the first invalid
 * batch (docs/internals/design/damage.md). The thread that starts the node recovers them. Afterwards they belong to the
 * Raft client's thread.
 *
 * <pre>
 *  append ─► force the segment ─► force its end to voter-state ─► acknowledge
 *  start:    invalid bytes after that end are a torn write; before it, they are damage
 * </pre>
 */
@NullMarked
package io.splashdam.kraft.storage;

import org.jspecify.annotations.NullMarked;
