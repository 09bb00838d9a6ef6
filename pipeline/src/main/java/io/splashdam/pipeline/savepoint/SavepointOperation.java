package io.splashdam.pipeline.savepoint;

import io.splashdam.broker.storage.Location;
import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.reset.Request;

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
