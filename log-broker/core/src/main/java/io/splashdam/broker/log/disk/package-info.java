/**
 * Access to the files of a data directory. {@link io.splashdam.broker.log.disk.Disk} has an implementation for the file system
 * and one in memory. Tests add disks that lose unforced data or fail.
 *
 * <p>{@link io.splashdam.broker.log.disk.OpenFiles} limits how many segment files are open at the same time. All classes are
 * thread-safe. The package depends on no other package.
 */
@NullMarked
package io.splashdam.broker.log.disk;

import org.jspecify.annotations.NullMarked;
