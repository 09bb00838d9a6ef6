package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.internal.reset.Operation;
import io.splashdam.pipeline.internal.reset.Request;

/** Describes the writing of a savepoint to a new or empty directory. */
public record SavepointOperation(Location directory) implements Operation {
    @Override
    public ResetReport run(Request request) {
        return Savepoint.write(request, directory);
    }

    @Override
    public boolean isDryRun() {
        return false;
    }
}
