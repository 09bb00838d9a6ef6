/**
 * The interfaces that sources and sinks implement. A plain source implements {@link SourceConnector#open} and
 * {@link Source#poll}. A plain sink implements {@link SinkConnector#open} and {@link Sink#write}, and for exactly-once delivery also
 * {@link Sink#positions}. The package depends on no other package of the pipeline.
 *
 * <pre>
 *   open(offsets) ─► poll ─► records and offsets are committed together ─► onCommitted ─┐
 *     ▲               ▲                                                                 │
 *     │               └──────────── in a run, until poll returns false ─────────────────┤
 *     └──── after a RetriableFailure ──── close ◄───────────────────────────────────────┘
 *
 *   open ─► positions ─► write(records, offsets) ─► the consumer group commits ─┐
 *     ▲                    ▲                                                    │
 *     │                    └────────────────────────────────────────────────────┤
 *     └──── after a RetriableFailure ──── close ◄───────────────────────────────┘
 * </pre>
 *
 * Several polls can share a commit. A connector is an immutable description that any thread may use. The source or sink that it opens
 * belongs to the thread of its task.
 *
 * <table>
 *   <caption>The optional interfaces</caption>
 *   <tr><th>interface</th><th>implement it if</th><th>it is called</th></tr>
 *   <tr><td>{@link RereadableSourceConnector}</td><td>the origin can be read again</td><td>before {@code open}</td></tr>
 *   <tr><td>{@link RepeatingSource}</td><td>the source can notice that it repeats records</td><td>before {@code open}</td></tr>
 *   <tr><td>{@link KeyedSinkConnector}</td><td>a record replaces a row</td><td>after {@code open}, and for savepoints</td></tr>
 *   <tr><td>{@link ReplacingSinkConnector}</td><td>a recalculation may replace the target</td><td>before {@code open}</td></tr>
 *   <tr><td>{@link RewindableSinkConnector}</td><td>appended records can be removed</td><td>before the first {@code write}</td></tr>
 *   <tr><td>{@link BufferingSink}</td><td>readers see the records later</td><td>after each {@code write}, and while there is none</td></tr>
 *   <tr><td>{@link RowSink}</td><td>a record changes only the fields that it has</td><td>before each {@code write}</td></tr>
 *   <tr><td>{@link ScratchTarget.Factory}</td><td>a benchmark needs a temporary target</td><td>by {@code perf}</td></tr>
 * </table>
 *
 * <p>A connector without these interfaces has these limits:
 *
 * <ul>
 *   <li>Without {@code RereadableSourceConnector}, the topic is the only copy of the records.
 *   <li>Without {@code RepeatingSource}, repeated records are not reported.
 *   <li>Without {@code KeyedSinkConnector}, the sink gets no corrections after a recalculation or a rollback, and an older record can
 *       overwrite a newer one.
 *   <li>Without {@code ReplacingSinkConnector}, a recalculation keeps the old results, and sends only new ones.
 *   <li>Without {@code RewindableSinkConnector}, a rollback names the records that you have to remove.
 *   <li>Without {@code BufferingSink}, a bounded run can end before readers see its records.
 *   <li>Without {@code RowSink}, a keyed sink gets no part of a record that is older than its row.
 *   <li>Without {@code ScratchTarget.Factory}, {@code perf --include-sink} writes to the real target.
 * </ul>
 */
@NullMarked
package io.splashdam.pipeline.connector;

import org.jspecify.annotations.NullMarked;
