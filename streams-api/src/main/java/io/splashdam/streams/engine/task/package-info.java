/**
 * A task runs one sub-topology for one partition. This package connects its operators to each other, to stores, to
 * topics and to other tasks.
 *
 * <pre>
 *   source topic ────────► TaskInput ─► Operator ─► … ─► TopicSink ─┬─► Outputs
 *   in-memory partition ─►                 │ stores                 └─► LocalExchange ─► partition of another task
 *                                          └─► changelogs, at commit ─► Outputs
 * </pre>
 *
 * <p>Everything in a task is owned by the thread that runs it. {@link Outputs} is the interface through which it writes
 * to the log.
 */
@NullMarked
package io.splashdam.streams.engine.task;

import org.jspecify.annotations.NullMarked;
