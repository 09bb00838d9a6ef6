package io.splashdam.state.migration;

import io.splashdam.state.StoreFormat;
import io.splashdam.state.StoreShape;
import io.splashdam.state.ValueLayout;

/** Recognizes local stores that an operator has written in another format, and whose changelogs have been migrated. */
public final class FormerStoreFormats {
    private FormerStoreFormats() {}

    /** Returns true for the store of {@code deduplicate} of application format 2, which has to be restored from its changelog. */
    public static boolean isReplaced(StoreFormat stored, StoreFormat expected) {
        return isWindowStore(stored, ValueLayout.PLAIN, true)
                && "long".equals(stored.valueSerde())
                && isWindowStore(expected, ValueLayout.TIMESTAMPED, false)
                && expected.valueSerde() == null;
    }

    private static boolean isWindowStore(StoreFormat format, ValueLayout layout, boolean retainsDuplicates) {
        return format.kind() == StoreShape.Kind.WINDOW
                && format.layout() == layout
                && format.retainsDuplicates() == retainsDuplicates;
    }
}
