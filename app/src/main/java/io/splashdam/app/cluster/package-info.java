/**
 * The command {@code splashdam cluster}, which shows whether a cluster is healthy. It runs on the command's thread.
 *
 * <pre>
 *   ClusterCommand (options) ─► ClusterAdmin ─► Observation ─► Advisor, ClusterStatus ─► ClusterTables or JSON
 *            └─► NodeRemoval
 * </pre>
 */
@NullMarked
package io.splashdam.app.cluster;

import org.jspecify.annotations.NullMarked;
