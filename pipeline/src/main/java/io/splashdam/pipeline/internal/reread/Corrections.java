package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the new records that correct a record which is gone. Both have the same key, fewer than half of their fields differ, and they
 * share a value that no other record of the origin has, such as an id or a time. Used by one thread.
 */
final class Corrections {

    /** No more pairs are kept, because they are stored with the progress of a rewrite. */
    private static final int MAX_PAIRS = 5_000;

    private final SameRecords same;
    private final Map<Map.Entry<String, String>, Candidate> byValue = new HashMap<>();

    /** Holds a record that is gone, and the records of the origin that have one of its values. */
    private static final class Candidate {
        final SourceRecord gone;
        int count;

        @Nullable
        SourceRecord present;

        Candidate(SourceRecord gone) {
            this.gone = gone;
        }
    }

    Corrections(List<SourceRecord> gone, SameRecords same) {
        this.same = same;
        gone.forEach(record -> same.fieldsOf(record)
                .forEach((name, value) -> byValue.put(Map.entry(name, value), new Candidate(record))));
    }

    /** Must be called with each record of the origin. */
    void onPresent(SourceRecord record, boolean isNew) {
        same.fieldsOf(record).forEach((name, value) -> {
            Candidate candidate = byValue.get(Map.entry(name, value));
            if (candidate != null) {
                candidate.count++;
                candidate.present = isNew ? record : null;
            }
        });
    }

    /** Returns the hash of each corrected record, by that of its wrong version. */
    Map<Long, Long> pairs() {
        Map<Long, Long> pairs = new HashMap<>();
        for (Candidate candidate : byValue.values()) {
            SourceRecord present = candidate.present;
            if (candidate.count == 1
                    && present != null
                    && resembles(candidate.gone, present)
                    && pairs.size() < MAX_PAIRS) {
                pairs.put(same.hash(candidate.gone), same.hash(present));
            }
        }
        return pairs;
    }

    private boolean resembles(SourceRecord gone, SourceRecord present) {
        Map<String, String> before = same.fieldsOf(gone);
        Map<String, String> now = same.fieldsOf(present);
        long differing = now.entrySet().stream()
                .filter(field -> !field.getValue().equals(before.get(field.getKey())))
                .count();
        return Arrays.equals(gone.key(), present.key()) && 2 * differing < now.size();
    }
}
