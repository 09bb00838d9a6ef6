/**
 * Shows brokers and their replicas, and moves replicas between them. Reading needs only snapshots. Changes use Kafka's admin
 * client through {@code replicas}, and a thread of {@code Reassignments} completes them.
 */
@NullMarked
package io.splashdam.console.nodes;

import org.jspecify.annotations.NullMarked;
