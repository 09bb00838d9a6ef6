package io.splashdam.perf.measure;

import io.splashdam.broker.config.setting.Secret;
import java.util.LinkedHashMap;
import java.util.Map;

/** Removes passwords and keys from the settings that are shown with figures, because results are passed on. */
public final class ShownSettings {
    private ShownSettings() {}

    /** Returns the settings in the same order, without the values of secrets. */
    public static Map<String, String> of(Map<String, String> settings) {
        Map<String, String> shown = new LinkedHashMap<>();
        settings.forEach((key, value) -> shown.put(key, Secret.shown(key, value)));
        return shown;
    }

    /**
     * Returns a word of a command line without the value of a secret. The word may have the form {@code KEY=VALUE},
     * {@code -DKEY=VALUE} or {@code --option=KEY=VALUE}.
     */
    public static String ofWord(String word) {
        int keyStart = word.startsWith("--") ? word.indexOf('=') + 1 : word.startsWith("-D") ? 2 : 0;
        int keyEnd = word.indexOf('=', keyStart);
        return keyEnd < 0
                ? word
                : word.substring(0, keyEnd + 1)
                        + Secret.shown(word.substring(keyStart, keyEnd), word.substring(keyEnd + 1));
    }
}
