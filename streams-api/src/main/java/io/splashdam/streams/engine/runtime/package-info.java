/**
 * Runs the stream threads and the global thread of an instance.
 *
 * <pre>
 *   StreamThread ─► PollLoop ─► TaskEngine ─ start   ─► TaskRegistry builds the tasks, after engine.restore
 *                                          ─ add     ─► the queues of engine.input
 *                                          ─ process ─► TaskExecutor ─► RecordDispatcher ─► tasks
 *                                          ─ commit  ─► TaskCommitter ─► engine.commit
 *   GlobalStreamThread ─ poll ─► RecordSource ─► GlobalStores ◄─ read by every thread
 * </pre>
 *
 * <p>Each stream thread owns its engine, the tasks of this engine, its source and its transaction. Threads share no
 * state, except the global stores. Queries read the stores on the threads of their callers
 * (docs/internals/design/stores.md).
 */
@NullMarked
package io.splashdam.streams.engine.runtime;

import org.jspecify.annotations.NullMarked;
