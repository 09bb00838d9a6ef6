package io.splashdam.streams.engine.operator.window;

import io.splashdam.streams.engine.operator.LateRecords;
import io.splashdam.streams.engine.operator.table.TableRequirements;
import io.splashdam.streams.engine.time.Emit;

/**
 * Configures how the changes of a windowed table are forwarded.
 *
 * @param emit when changes are forwarded
 * @param requirements whether changes carry the values that they replace
 * @param isLateForwarded true if late records go to a node of their own; see {@link LateRecords}
 */
public record WindowedChanges(Emit emit, TableRequirements requirements, boolean isLateForwarded) {}
