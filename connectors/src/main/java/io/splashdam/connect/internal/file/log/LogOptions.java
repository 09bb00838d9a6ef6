package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.read.RecordSettings;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;

/** Holds the settings of {@code LogFiles}, which documents them. */
public record LogOptions(
        Path path, RecordSettings records, long rotationWaitMs, List<String> rotatedFiles, InstantSource clock) {}
