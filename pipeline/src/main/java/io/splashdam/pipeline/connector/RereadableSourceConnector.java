package io.splashdam.pipeline.connector;

import java.io.IOException;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes an origin that can be read again, so that a recalculation can replace the records of the source. For any other
 * source, the topic is the only copy. Immutable. Failures are those of {@link #open}.
 */
public interface RereadableSourceConnector extends SourceConnector {
    /**
     * Compares the input with what has been read, and changes nothing. Called at each start, so it has to be fast if
     * nothing has changed.
     */
    InputReview review(Context context) throws IOException;

    /**
     * Returns a function that gives the id of a record's event, or null if the record has none. A record of a new reading corrects the
     * stored one with its id, and keeps its place in the topic. Ids count only if each record has one, and none repeats. The function
     * is used by one thread.
     */
    default Function<SourceRecord, byte @Nullable []> eventIds() {
        return record -> null;
    }

    /**
     * Returns all offsets with which {@link #review} finds no edits and no revisions. Called by the command {@code accept}. An edited
     * file of a mirror then continues at its present end. A feed ignores its corrected lines, and passes on its new ones.
     */
    default Map<String, String> accept(Context context) throws IOException {
        return context.offsets();
    }
}
