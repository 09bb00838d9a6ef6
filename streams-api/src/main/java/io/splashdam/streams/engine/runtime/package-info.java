/**
 * Runs the tasks of an application: reads records, processes them and commits the results. The log is accessed through
 * the interfaces {@link LogClient}, {@link RecordSource} and {@link OutputTransaction}.
 *
 * <pre>
 *   StreamThread ─► WorkCycle ─ poll    ─► RecordSource ─► a queue for each partition
 *                             ─ process ─► TaskRunner ─► RecordFlow ─► tasks ─► in-memory partitions ─► tasks
 *                             ─ commit  ─► CommitSchedule decides ─► CommitCycle ─► OutputTransaction ─► stores
 *   GlobalStreamThread ─ poll ─► RecordSource ─► GlobalStores ◄─ read by every thread
 * </pre>
 *
 * <p>Each stream thread owns its engine, the tasks of this engine, its source and its transaction. Threads share no
 * state, except the global stores. Queries read the stores on the threads of their callers (ADR 61).
 */
@NullMarked
package io.splashdam.streams.engine.runtime;

import org.jspecify.annotations.NullMarked;
