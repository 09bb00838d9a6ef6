package io.splashdam.broker.backup;

/** Describes what a backup or restore has copied. */
public record Summary(int files, long bytes) {
    static Summary of(Manifest manifest) {
        return new Summary(manifest.files().size(), manifest.bytes());
    }
}
