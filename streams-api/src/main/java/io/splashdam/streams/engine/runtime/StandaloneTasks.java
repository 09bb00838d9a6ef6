package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Manages the work of a thread if a single instance runs the whole application. The tasks do not change while it runs.
 *
 * @param isAssigned selects the partitions that this thread processes; must select all if records are exchanged in memory
 *     between sub-topologies
 * @param outdated implements {@link #isOutdated}
 */
public record StandaloneTasks(
        TaskEngine engine,
        RecordSource source,
        List<SubTopology> group,
        IntPredicate isAssigned,
        BooleanSupplier outdated)
        implements ThreadTasks {
    @Override
    public void start() {
        engine.start(group, isAssigned).forEach(source::assign);
    }

    @Override
    public boolean isOutdated() {
        return outdated.getAsBoolean();
    }
}
