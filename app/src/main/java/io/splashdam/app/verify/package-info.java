/**
 * The command {@code splashdam verify-replicas}, which compares the committed records of replicas. It runs on the command's thread.
 *
 * <pre>
 *   VerifyReplicasCommand ─► Verifier ─► ReplicaReader ─► a Window of each replica
 *                               └─► PartitionCheck ─► Comparison (both pure) ─► Verdict
 * </pre>
 */
@NullMarked
package io.splashdam.app.verify;

import org.jspecify.annotations.NullMarked;
