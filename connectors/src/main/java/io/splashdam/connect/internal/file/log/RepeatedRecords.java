package io.splashdam.connect.internal.file.log;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notices if a log has records again that were read before its file was rewritten. That distinguishes an edit from a truncation
 * that only new lines follow. The records with the smallest hashes serve as a sample of a file. Owned by one thread.
 */
final class RepeatedRecords {
    private static final int MAX_SAMPLES = 8;

    /** The sample of the active file. */
    private final TreeSet<Integer> present = new TreeSet<>();

    /** The sample of the content that the active file has replaced. Empty after a rotation. */
    private Set<Integer> former = Set.of();

    private boolean isFound;

    /** Parses the result of {@link #toString}. An empty text stands for a log of which nothing has been read. */
    RepeatedRecords(String text) {
        if (!text.isEmpty()) {
            String[] fields = text.split(" ", -1);
            isFound = Boolean.parseBoolean(fields[0]);
            present.addAll(parse(fields[1]));
            former = parse(fields[2]);
        }
    }

    private static Set<Integer> parse(String hashes) {
        return Arrays.stream(hashes.split(",", -1))
                .filter(hash -> !hash.isEmpty())
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    /** Called when other content has taken the place of the active file. */
    void onNewFile(boolean isRotation) {
        former = isRotation ? Set.of() : Set.copyOf(present);
        present.clear();
    }

    /** Returns an output that examines each record, and passes it on. */
    SourceOutput watching(SourceOutput target) {
        return new SourceOutput() {

            @Override
            public boolean offer(String sourcePartition, SourceRecord record, Supplier<String> place) {
                examine(record.value());
                return target.offer(sourcePartition, record, place);
            }

            @Override
            public void reject(String sourcePartition, String place, byte[] bytes, String reason) {
                target.reject(sourcePartition, place, bytes, reason);
            }

            @Override
            public void setOffset(String sourcePartition, @Nullable String offset) {
                throw new IllegalStateException("Expected only records, but got an offset of " + sourcePartition);
            }
        };
    }

    private void examine(byte @Nullable [] value) {
        if (value == null || value.length == 0) {
            return;
        }
        int hash = (int) ContentChecksum.hash(value);
        isFound |= !former.isEmpty() && former.contains(hash);
        if (present.size() < MAX_SAMPLES || hash < present.last()) {
            present.add(hash);
            if (present.size() > MAX_SAMPLES) {
                present.pollLast();
            }
        }
    }

    boolean isFound() {
        return isFound;
    }

    /** Returns a text such as {@code false -17,42 -17,5}. */
    @Override
    public String toString() {
        return isFound + " " + format(present) + " " + format(former);
    }

    private static String format(Set<Integer> hashes) {
        return hashes.stream().sorted().map(String::valueOf).collect(Collectors.joining(","));
    }
}
