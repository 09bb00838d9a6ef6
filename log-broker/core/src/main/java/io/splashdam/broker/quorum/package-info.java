/**
 * Storage of the metadata log. A single node stores it in one file.
 *
 * <pre>
 *   controller ─ command ─► MetadataQuorum ─ forced to disk, in order ─► replay
 * </pre>
 *
 * <p>Owned by the controller's thread.
 */
@NullMarked
package io.splashdam.broker.quorum;

import org.jspecify.annotations.NullMarked;
