/**
 * Implements the APIs that write, read, delete and describe the records of partitions. Each waiting request has an object of
 * its own ({@link ProduceInFlight}, {@link DelayedFetch}), and {@link FetchSessions} holds the fetch sessions of all listeners.
 */
@NullMarked
package io.splashdam.server.api.record;

import org.jspecify.annotations.NullMarked;
