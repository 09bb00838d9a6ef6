package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a rescale, such as {@code new RescaleOptions().application("daily").dryRun()}.
 * No argument may be null. Not thread-safe.
 */
public final class RescaleOptions {
    final SharedOptions shared = new SharedOptions();
    final Set<String> applications = new TreeSet<>();
    final Set<String> keyedStores = new TreeSet<>();
    boolean isDryRun;

    /** Creates options with which all applications are rescaled. */
    public RescaleOptions() {}

    /** Limits the rescale to the application with this name or id. Repeatable. */
    public RescaleOptions application(String name) {
        applications.add(name);
        return this;
    }

    /** Declares that processors use only the key of the current record in this store. Repeatable. */
    public RescaleOptions keyedStore(String store) {
        keyedStores.add(store);
        return this;
    }

    /** Only reports the steps, and changes nothing. */
    public RescaleOptions dryRun() {
        isDryRun = true;
        return this;
    }

    /** Sets how long to wait for the sessions of killed instances to expire. The default is 15 seconds. */
    public RescaleOptions timeout(Duration limit) {
        shared.timeout = limit;
        return this;
    }

    /**
     * Sets the receiver of the lines that report how far state has been copied. It runs in the calling thread. Without a
     * receiver, these lines are logged, and so are the {@linkplain ResetReport#notes notes}, as warnings.
     */
    public RescaleOptions onProgress(Consumer<String> receiver) {
        shared.progress = receiver;
        return this;
    }
}
