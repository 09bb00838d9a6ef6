package io.splashdam.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Verifies that the simulation detects each injected defect.
 *
 * <p>One of 100 seeds must detect each defect. {@code -Dsimulation.detections=100} counts the seeds that detect it.
 */
@ExtendWith(QuietLogging.class)
class DefectDetectionTest {
    private static final int SEEDS = 100;
    private static final int REQUIRED_DETECTIONS = Integer.getInteger("simulation.detections", 1);

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void anInjectedDefectIsDetected(InjectedDefect defect) {
        int found = 0;
        for (long seed = 1; seed <= SEEDS && found < REQUIRED_DETECTIONS; seed++) {
            try {
                new Simulation(seed, defect).run();
            } catch (IOException | RuntimeException | AssertionError e) {
                found++;
            }
        }
        System.out.println(defect + ": found by " + found + " of at most " + SEEDS + " seeds");
        assertThat(found).isPositive();
    }
}
