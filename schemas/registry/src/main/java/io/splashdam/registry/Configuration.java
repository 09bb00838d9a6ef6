package io.splashdam.registry;

import io.splashdam.registry.Change.Decision;
import io.splashdam.registry.Settings.Mode;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and decides about the settings of a subject, or of {@link Settings#GLOBAL}. Changes respond with the previous settings. */
record Configuration(Catalog catalog, String subject) {
    /** Returns the settings with a compatibility level. {@code normalize} is null unless it has been set. */
    Settings config(boolean isInherited) {
        Settings own = catalog.ownSettings(subject);
        if (!isInherited && !isGlobal() && own.withMode(null).equals(Settings.NONE)) {
            throw new Refusal(
                    Refusal.NO_SUBJECT_CONFIG,
                    "Subject '" + subject + "' has no compatibility level of its own; add defaultToGlobal=true.");
        }
        return new Settings(
                catalog.settings(subject).compatibility(),
                own.or(catalog.ownSettings(Settings.GLOBAL)).normalize(),
                null);
    }

    /** Returns the settings with a mode. */
    Settings mode(boolean isInherited) {
        if (!isInherited && !isGlobal() && catalog.ownSettings(subject).mode() == null) {
            throw new Refusal(
                    Refusal.NO_SUBJECT_MODE,
                    "Subject '" + subject + "' has no mode of its own; add defaultToGlobal=true.");
        }
        return catalog.settings(subject);
    }

    /** Changes those settings that are not null. */
    Decision<Settings> setConfig(Settings given) {
        catalog.requireWritable(subject);
        return replace(given.or(catalog.ownSettings(subject)), config(true));
    }

    Decision<Settings> deleteConfig() {
        catalog.requireWritable(subject);
        return replace(Settings.NONE.withMode(catalog.ownSettings(subject).mode()), config(false));
    }

    /** Sets the mode. Null restores the mode of the next level. */
    Decision<Settings> setMode(@Nullable Mode mode, boolean isForced) {
        Stream<String> subjects = isGlobal() ? catalog.subjects().stream() : Stream.of(subject);
        if (mode == Mode.IMPORT
                && !isForced
                && catalog.settings(subject).mode() != Mode.IMPORT
                && subjects.anyMatch(each -> !catalog.versions(each, false).isEmpty())) {
            throw new Refusal(
                    Refusal.NOT_PERMITTED, "The mode IMPORT requires force=true, because there are schemas already.");
        }
        return replace(catalog.ownSettings(subject).withMode(mode), mode(mode != null));
    }

    private Decision<Settings> replace(Settings changed, Settings before) {
        boolean isSame = changed.equals(catalog.ownSettings(subject));
        return new Decision<>(isSame ? null : new Change.Configure(subject, changed), before);
    }

    private boolean isGlobal() {
        return subject.equals(Settings.GLOBAL);
    }
}
