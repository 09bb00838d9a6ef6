/**
 * The command {@code splashdam state-changes}, which merges the state-change logs of brokers
 * (docs/internals/design/cluster.md). It runs on the command's thread.
 *
 * <pre>
 *   StateChangesCommand (options) ─► Sources (brokers, files) ─► Timeline (pure) ─► table or JSON
 * </pre>
 */
@NullMarked
package io.splashdam.app.history;

import org.jspecify.annotations.NullMarked;
