package io.splashdam.streams.engine.changes;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.changes.KeptSummaries.Entry;
import io.splashdam.streams.engine.log.AnnouncedRecords;
import io.splashdam.streams.engine.log.LogClient;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the announced summaries that concern one pipeline, and drops all others (docs/internals/design/security.md).
 *
 * <p>In the chain {@code a ─► b ─► own}, only the summary of {@code b} shows that {@code a} is needed. The summary of
 * {@code a} may have been dropped by then, so the partition is read again whenever the {@link Interest} grows.
 *
 * <p>Used by one thread at a time.
 */
public final class Announcements {
    private static final TopicPartition PARTITION =
            new TopicPartition(ApplicationsTopic.NAME, ApplicationsTopic.SUMMARIES);
    private static final int TIMEOUT_MS = 3_000;

    /** Each pass finds at least one more step of a chain. The next call continues with a longer chain. */
    private static final int MAX_PASSES = 32;

    private final LogClient logClient;

    // Each side has its own limit, so that those who may only read the pipeline's results cannot displace its writers.
    private KeptSummaries writers = new KeptSummaries();
    private KeptSummaries readers = new KeptSummaries();
    private List<TopologySummary> all = List.of();

    private Interest direct = Interest.NONE;
    private Interest extended = Interest.NONE;

    /** The records before this offset have been applied for the {@link #extended} interest. */
    private long offset;

    public Announcements(LogClient logClient) {
        this.logClient = logClient;
    }

    /** Reads the present summaries once, and returns those that are wanted. */
    public static List<TopologySummary> matching(LogClient logClient, Predicate<TopologySummary> isWanted) {
        KeptSummaries kept = new KeptSummaries();
        if (logClient.topics().contains(PARTITION.topic())) {
            AnnouncedRecords.read(logClient, PARTITION.partition(), 0, (id, text) -> {
                Entry entry = Entry.parse(id, text);
                kept.put(id, entry != null && isWanted.test(entry.summary()) ? entry : null);
            });
        }
        return sorted(kept.summaries());
    }

    /** Reads the new records. Returns true if there were any. Throws the exception of the log if that fails. */
    public boolean follow(Interest interest) {
        if (!interest.equals(direct)) {
            direct = interest;
            extend();
        }
        long from = offset;
        if (from == 0 && logClient.partitionCount(PARTITION.topic()) <= 0) {
            return false;
        }
        // After a failure, the topic may have been created again.
        offset = 0;
        long end = logClient.logEndOffsets(Set.of(PARTITION), TIMEOUT_MS).getOrDefault(PARTITION, 0L);
        if (end == from) {
            offset = from;
            return false;
        }
        boolean isComplete = read(end < from ? 0 : from);
        for (int pass = 1; pass < MAX_PASSES && !isComplete; pass++) {
            isComplete = read(0);
        }
        return true;
    }

    /** Returns false if the partition has to be read again. Works on copies, because a failure could leave old versions. */
    private boolean read(long fromOffset) {
        KeptSummaries newWriters = writers.retaining(extended::isWriter);
        KeptSummaries newReaders = readers.retaining(extended::isReader);
        offset = AnnouncedRecords.read(logClient, PARTITION.partition(), fromOffset, (id, text) -> {
            Entry entry = Entry.parse(id, text);
            boolean isWriter = entry != null && extended.isWriter(entry.summary());
            boolean isReader = entry != null && extended.isReader(entry.summary());
            newWriters.put(id, isWriter ? entry : null);
            newReaders.put(id, isReader ? entry : null);
        });
        writers = newWriters;
        readers = newReaders;
        all = sorted(Stream.concat(writers.summaries(), readers.summaries()).distinct());
        return extend();
    }

    /** Adapts the interest to the known summaries. Returns false if the partition has to be read again. */
    private boolean extend() {
        Interest previous = extended;
        extended = direct.through(all);
        if (!previous.includes(extended)) {
            offset = 0;
            return false;
        }
        return true;
    }

    private static List<TopologySummary> sorted(Stream<TopologySummary> summaries) {
        return summaries.sorted(Comparator.comparing(TopologySummary::id)).toList();
    }

    /** Returns the summaries that concern the pipeline, in the order of their ids. */
    public List<TopologySummary> all() {
        return all;
    }

    /** Returns true if the topic is known to contain a summary. */
    public boolean contains(TopologySummary summary) {
        return offset > 0 && all.contains(summary);
    }

    /** Returns true if a summary that concerns the pipeline has been left out, because there are too many. */
    public boolean hasOverflowed() {
        return writers.hasOverflowed() || readers.hasOverflowed();
    }
}
