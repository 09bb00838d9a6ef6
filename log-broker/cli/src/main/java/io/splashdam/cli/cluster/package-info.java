/**
 * The command {@code splashdam cluster}, which shows whether a cluster is healthy. It runs on the command's thread.
 *
 * <pre>
 *   ClusterCommand (options) ─► ClusterAdmin ─► ClusterStatus, QuorumStatus ─► ClusterTables or JSON
 * </pre>
 */
@NullMarked
package io.splashdam.cli.cluster;

import org.jspecify.annotations.NullMarked;
