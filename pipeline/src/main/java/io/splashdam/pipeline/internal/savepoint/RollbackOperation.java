package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.RollbackOptions;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.reset.Request;
import java.util.Set;

/** Describes a rollback to a savepoint. {@link RollbackOptions} explains the choices. */
public record RollbackOperation(Location directory, Set<String> kept, Set<String> skipped, boolean isDryRun)
        implements Operation {
    @Override
    public ResetReport run(Request request) {
        return new Rollback(request, this).run();
    }
}
