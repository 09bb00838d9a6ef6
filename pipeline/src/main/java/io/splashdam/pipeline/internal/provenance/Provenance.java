package io.splashdam.pipeline.internal.provenance;

import io.splashdam.pipeline.internal.metadata.RecordType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Describes what the results of a source, an application or a sink come from. It is stored as JSON, so the names are part of
 * the format. Immutable.
 *
 * @param fingerprint a hash of the code and the settings of its last start, or {@link #UNKNOWN}
 * @param writes the topics that it writes, or the target of a sink
 * @param shared those of its topics that have records which nothing can write again, such as those of a producer or a feed
 */
public record Provenance(String fingerprint, Set<String> writes, Set<String> shared, List<Reason> reasons) {
    /** Named by the part: {@code source NAME}, {@code application ID} or {@code sink NAME}. */
    public static final RecordType<Provenance> TYPE = RecordType.of("provenance", Provenance.class);

    /** Counts as equal to every fingerprint. */
    public static final String UNKNOWN = "";

    public Provenance {
        writes = Collections.unmodifiableSet(new TreeSet<>(writes));
        shared = Collections.unmodifiableSet(new TreeSet<>(shared));
        reasons = List.copyOf(reasons);
    }

    /** Returns the entry of a part that has nothing to recalculate. */
    public static Provenance of(String fingerprint, Set<String> writes) {
        return new Provenance(fingerprint, writes, Set.of(), List.of());
    }

    /** Returns a copy with a further reason. It replaces a reason with the same cause and text, unless only that one has a loss. */
    public Provenance with(Reason added) {
        Predicate<Reason> isSame =
                each -> each.cause() == added.cause() && each.text().equals(added.text());
        if (added.loss().isEmpty() && reasons.stream().anyMatch(isSame)) {
            return this;
        }
        List<Reason> all = new ArrayList<>(without(isSame).reasons);
        all.add(added);
        return new Provenance(fingerprint, writes, shared, all);
    }

    public Provenance without(Predicate<Reason> isRemoved) {
        return new Provenance(
                fingerprint,
                writes,
                shared,
                reasons.stream().filter(isRemoved.negate()).toList());
    }

    public Provenance withShared(String topic) {
        Set<String> all = new TreeSet<>(shared);
        all.add(topic);
        return withShared(all);
    }

    /** Returns a copy with exactly these {@link #shared} topics. */
    public Provenance withShared(Set<String> topics) {
        return new Provenance(fingerprint, writes, topics, reasons);
    }

    /** Returns a copy for the present version of the part. */
    public Provenance withVersion(String otherFingerprint, Set<String> otherWrites) {
        return new Provenance(otherFingerprint, otherWrites, shared, reasons);
    }

    public boolean has(Cause cause) {
        return reasons.stream().anyMatch(each -> each.cause() == cause);
    }
}
