package io.splashdam.broker.backup;

/** Describes what a backup or restore has copied. The bytes include those that an earlier backup has provided. */
public record Summary(int files, long bytes, long reusedBytes) {
    static Summary of(Manifest manifest) {
        return new Summary(manifest.files().size(), manifest.bytes(), 0);
    }
}
