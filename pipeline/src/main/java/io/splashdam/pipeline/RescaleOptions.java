package io.splashdam.pipeline;

import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Holds the options of a rescale, such as {@code new RescaleOptions().application("daily").dryRun()}.
 * No argument may be null. Not thread-safe.
 *
 * <p>Some stores keep their tasks:
 *
 * <ul>
 *   <li>The store of your own processor is rescaled only if it is named as a keyed store. If an earlier processor
 *       changes the key, put {@code repartition()} between them first.
 *   <li>For a store behind {@code Repartitioned.numberOfPartitions}, put the new number into the program first.
 *   <li>A store cannot be rescaled if it has no changelog of its own, is placed by producers or a
 *       {@code StreamPartitioner}, or runs with {@code processing.order=arrival}. Give the application an input with
 *       more partitions, and reset it.
 * </ul>
 *
 * <p>These rules apply too:
 *
 * <ul>
 *   <li>One task for each input partition passes its records on, so add partitions if these tasks are too slow.
 *   <li>A rescale is refused while records wait for {@code mapAsync}, or in a {@code delay} or {@code retry} before a
 *       store of the same task. Earlier dead letters of such a {@code retry} cannot be replayed afterwards.
 *   <li>A recalculation keeps the tasks.
 *   <li>On the command line, a pipeline with {@code --schemas ADDRESS} needs {@code --set schemas=ADDRESS}.
 *   <li>To rescale an application that runs alone, build a pipeline of it, and keep its id with
 *       {@code app.NAME.application.id}.
 * </ul>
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
