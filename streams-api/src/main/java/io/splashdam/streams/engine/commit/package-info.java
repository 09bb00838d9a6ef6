/**
 * Commits the outputs, changelogs and input offsets of a thread's tasks.
 *
 * <pre>
 *   CommitSchedule: when ─► CommitCycle ─► OutputTransaction ─► stores ─► RepartitionPurge, ChangelogExpiry
 *                             ▲ CommitOffsets: which offsets; OffsetMetadata: their metadata
 * </pre>
 *
 * <p>The stream thread owns all state. Any thread may read {@link InputOffsets}. {@link EndOffsetCheck} and {@link
 * OpenCallsCheck} tell other threads how far a group has committed.
 */
@NullMarked
package io.splashdam.streams.engine.commit;

import org.jspecify.annotations.NullMarked;
