package io.splashdam.pipeline.reset;

import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.plan.Layout;

/**
 * Selects the entries of the {@link StoreDefinitions} with which a rescaled application gets the same tasks after a
 * recalculation (ADR 160). They stay in their topic, so an interrupted recalculation cannot lose them. Pure.
 */
final class RescaleEntries {
    private RescaleEntries() {}

    /** Returns true for a key that shows that a rescale has added tasks. */
    static boolean addsTasks(String key) {
        return key.startsWith(StoreDefinitions.LAYOUT + Layout.PARTITIONS);
    }

    /** Returns true for the choices of a rescale, and for the entries that are needed to interpret them. */
    static boolean isKept(String key) {
        return addsTasks(key)
                || key.startsWith(StoreDefinitions.LAYOUT + Layout.KEYED)
                || key.equals(StoreDefinitions.LAYOUT + Layout.ORIGIN)
                || key.equals(StoreDefinitions.EXCHANGE)
                || key.equals(FormatVersion.KEY);
    }
}
