package io.splashdam.perf.load;

import java.util.random.RandomGenerator;

/** Provides the keys and values that a load sends. Thread-safe. */
public record RecordContents(RecordKeys keys, RecordValues values) {

    /** Returns records without keys, whose values have one size. */
    public static RecordContents ofSize(int recordBytes, RandomGenerator random) {
        return new RecordContents(RecordKeys.NONE, new RecordValues(recordBytes, random));
    }
}
