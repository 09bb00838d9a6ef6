package io.splashdam.pipeline.savepoint;

import io.splashdam.pipeline.ResetReport;
import io.splashdam.pipeline.reset.Operation;
import io.splashdam.pipeline.reset.Request;
import java.nio.file.Path;

/** Describes the writing of a savepoint to a new or empty directory. */
public record SavepointOperation(Path directory) implements Operation {
    @Override
    public ResetReport run(Request request) {
        return Savepoint.write(request, directory);
    }

    @Override
    public boolean isDryRun() {
        return false;
    }
}
