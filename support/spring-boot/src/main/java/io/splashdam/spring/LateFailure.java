package io.splashdam.spring;

import io.splashdam.shell.ExitCode;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Handles a pipeline that stops after the application has become ready, as after a refused takeover. Only a restart helps then.
 *
 * @param exits false to leave the restart to a liveness probe
 */
record LateFailure(ConfigurableApplicationContext context, boolean exits) implements Consumer<Throwable> {
    private static final Logger log = LoggerFactory.getLogger(LateFailure.class);

    @Override
    public void accept(Throwable failure) {
        if (failure instanceof PipelineFailure) {
            log.error("The pipeline has stopped: {}", failure.getMessage());
        } else {
            log.error("The pipeline has stopped", failure);
        }
        // The last commit can fail while the context closes.
        if (context.isClosed()) {
            return;
        }
        AvailabilityChangeEvent.publish(context, this, LivenessState.BROKEN);
        if (exits) {
            int exitCode = failure instanceof PipelineFailure known ? known.getExitCode() : ExitCode.FAILED.number();
            System.exit(SpringApplication.exit(context, () -> exitCode));
        }
    }
}
