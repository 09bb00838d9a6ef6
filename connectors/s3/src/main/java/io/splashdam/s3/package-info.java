/**
 * Implements the locations of {@code io.splashdam.broker.storage} with the AWS SDK (docs/internals/design/files.md).
 * Locations and servers are thread-safe. Readers and uploads belong to one thread; a reader lets the threads of its
 * server fetch the next blocks.
 */
@NullMarked
package io.splashdam.s3;

import org.jspecify.annotations.NullMarked;
