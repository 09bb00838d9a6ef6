package io.splashdam.broker.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/**
 * Suppresses logging unless a single seed is run ({@code -Dsimulation.seed}). All seeds together would log 300,000
 * lines.
 */
public final class QuietLogging implements BeforeAllCallback, AfterAllCallback {
    private final Logger ours = (Logger) LoggerFactory.getLogger("io.splashdam");
    private @Nullable Level before;

    @Override
    public void beforeAll(ExtensionContext context) {
        before = ours.getLevel();
        if (System.getProperty("simulation.seed") == null) {
            ours.setLevel(Level.OFF);
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        ours.setLevel(before);
    }
}
