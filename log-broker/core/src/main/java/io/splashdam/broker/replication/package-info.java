/**
 * Decides which replicas of a partition are in sync and which records are committed. The classes have no clock, threads
 * or I/O; the partition that owns them provides the lock.
 */
@NullMarked
package io.splashdam.broker.replication;

import org.jspecify.annotations.NullMarked;
