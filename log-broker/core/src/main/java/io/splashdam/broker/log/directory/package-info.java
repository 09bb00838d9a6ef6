/**
 * A data directory with its lock, identity, journal, checkpoint and logs. {@link
 * io.splashdam.broker.log.directory.LogDirectory} is the entry point to all packages of the log.
 *
 * <p>One thread opens, recovers and closes the directory. Any thread may look up logs. Depends on the other packages of
 * the log.
 */
@NullMarked
package io.splashdam.broker.log.directory;

import org.jspecify.annotations.NullMarked;
