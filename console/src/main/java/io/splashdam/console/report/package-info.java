/**
 * Collects what each node knows: its replicas, the groups and transactions that it coordinates, and its applications.
 *
 * <pre>
 *   Reports ─► NodeCalls ─┬─► LocalReport
 *                         └─► other nodes, over the listener for brokers
 * </pre>
 *
 * <p>Calls run on threads of their own, so that a node or disk that hangs does not block the console.
 */
@NullMarked
package io.splashdam.console.report;

import org.jspecify.annotations.NullMarked;
