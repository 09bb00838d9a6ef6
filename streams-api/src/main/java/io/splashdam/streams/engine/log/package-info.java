/**
 * Defines how the engine accesses the log. {@link LogClient} creates a {@link RecordSource} for reading, an {@link
 * OutputTransaction} for writing, and a {@link GroupMember} or an {@link Election} for sharing the work with other
 * instances. The packages {@code embedded}, {@code engine.kafka} and {@code engine.testing} implement these interfaces.
 *
 * <p>A log client may be used by any thread. Each source, transaction and member is owned by one thread.
 */
@NullMarked
package io.splashdam.streams.engine.log;

import org.jspecify.annotations.NullMarked;
