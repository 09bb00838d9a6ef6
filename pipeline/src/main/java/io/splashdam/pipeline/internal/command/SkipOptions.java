package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.internal.graph.PipelineSettings;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Holds the option with which a command that processes records skips those that fail. */
final class SkipOptions {
    @Option(
            names = "--skip",
            paramLabel = "TEXT",
            description = "Move each record whose error contains this text to the dead letters, such as"
                    + " 'orders.csv line 17' or a cause. These records stay skipped while they fail.")
    private @Nullable String text;

    /** Returns the keys together with that of this option. */
    Map<String, String> addTo(Map<String, String> keys) {
        Map<String, String> all = new HashMap<>(keys);
        if (text != null) {
            all.put(PipelineSettings.SKIP, text);
        }
        return all;
    }
}
