/**
 * Reads and moves the replicas of a cluster with Kafka's admin client, for the console and for {@code splashdam reassign}. It
 * runs on the caller's thread, and depends only on {@code placement}.
 *
 * <pre>
 *   LayoutReader ─► Layout ─► Goal.plan ─► Move ─► Throttle, Mover
 * </pre>
 */
@NullMarked
package io.splashdam.console.replicas;

import org.jspecify.annotations.NullMarked;
