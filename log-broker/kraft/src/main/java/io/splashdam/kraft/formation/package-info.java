/**
 * Finds or founds the cluster of a node, before the Raft client starts. Runs on the thread that starts the node.
 *
 * <pre>
 *  empty ──all voters answer──► directory id ──all have one, this is the lowest id──► founds the cluster
 *    └──────────────────────────────┴──a voter has a cluster id──► adopts it
 * </pre>
 */
@NullMarked
package io.splashdam.kraft.formation;

import org.jspecify.annotations.NullMarked;
