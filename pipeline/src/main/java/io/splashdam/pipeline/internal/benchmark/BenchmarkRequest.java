package io.splashdam.pipeline.internal.benchmark;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Describes the benchmark that a user wants for a pipeline. The keys of the maps are the names of sources, or of topics without a source.
 *
 * @param keyFields the field that becomes the key, if the source does not name it
 * @param uniqueFields the fields that get new values in each pass over the sample
 * @param timeFields the field with the event time, if it is not the first field with a date and a time
 * @param includedSinks the names of the sinks that are measured, instead of discarding their records
 * @param ratePerSecond the records of all sources together, or 0 to find the highest rate
 * @param duration how long each rate runs
 */
public record BenchmarkRequest(
        Map<String, Path> samples,
        Map<String, String> keyFields,
        Map<String, List<String>> uniqueFields,
        Map<String, String> timeFields,
        Set<String> includedSinks,
        double ratePerSecond,
        Duration duration) {}
