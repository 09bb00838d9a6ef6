/**
 * Lists, reads and publishes files, on a disk or in a bucket (docs/internals/design/files.md). Connectors, savepoints
 * and backups use it; the log does not.
 *
 * <pre>
 *   Location ─┬─ DiskLocation
 *             └─ BucketLocation, which the module splashdam-s3 implements
 * </pre>
 *
 * {@link io.splashdam.broker.storage.PrivateDirectory} creates the directories of data and state.
 * Locations are immutable. What they open belongs to the calling thread.
 */
@NullMarked
package io.splashdam.broker.storage;

import org.jspecify.annotations.NullMarked;
