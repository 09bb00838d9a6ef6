package io.splashdam.broker.metrics;

import io.splashdam.broker.log.journal.Journal;
import io.splashdam.broker.log.journal.JournalListener;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.observe.Histogram;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.supervision.RepeatLog;
import java.util.function.LongSupplier;

/**
 * Provides metrics about the journal: its entries, the time to force them to disk, and whether they contain their
 * batches or refer to segments.
 *
 * <p>Updated by the flush thread only; read by any thread.
 */
public final class JournalMetrics implements JournalListener, MetricSource {
    private static final RepeatLog log = RepeatLog.of(JournalMetrics.class);
    private static final long NS_PER_MS = 1_000_000;

    private final Journal journal;
    private final LongSupplier nanoClock;
    private final long slowNs;
    private final Counter inlineEntries = new Counter();
    private final Counter referenceEntries = new Counter();
    private final Counter inlineBytes = new Counter();
    private final Counter referenceBytes = new Counter();
    private final Counter filesForced = new Counter();
    private final Histogram forceTimes = new Histogram();
    private long startedNs;

    /**
     * Creates the metrics of a journal.
     *
     * @param slowMs the duration in milliseconds from which a force is logged as slow ({@code slow.force.ms})
     */
    public JournalMetrics(Journal journal, LongSupplier nanoClock, long slowMs) {
        this.journal = journal;
        this.nanoClock = nanoClock;
        this.slowNs = slowMs > Long.MAX_VALUE / NS_PER_MS ? Long.MAX_VALUE : slowMs * NS_PER_MS;
    }

    @Override
    public void onForce() {
        startedNs = nanoClock.getAsLong();
    }

    @Override
    public void onCommitted(long inline, long referenced, int forces) {
        long tookNs = nanoClock.getAsLong() - startedNs;
        forceTimes.record(tookNs);
        filesForced.add(forces);
        inlineBytes.add(inline);
        referenceBytes.add(referenced);
        (referenced > 0 ? referenceEntries : inlineEntries).increment();
        if (tookNs >= slowNs) {
            log.warn(EventLine.of("force.slow")
                    .with("ms", tookNs / NS_PER_MS)
                    .with("files", forces)
                    .with("inline.bytes", inline)
                    .with("reference.bytes", referenced)
                    .with("slow.force.ms", slowNs / NS_PER_MS)
                    .toString());
        }
    }

    @Override
    public void writeTo(MetricPage page) {
        page.counter(
                        "splashdam_journal_entries_total",
                        "Journal entries forced to disk; reference: large batches were forced in their segments"
                                + " instead.")
                .add(inlineEntries.value(), "kind", "inline")
                .add(referenceEntries.value(), "kind", "reference");
        page.counter(
                        "splashdam_journal_batch_bytes_total",
                        "Bytes of record batches; inline: copied into the journal; reference: forced in their"
                                + " segments.")
                .add(inlineBytes.value(), "kind", "inline")
                .add(referenceBytes.value(), "kind", "reference");
        page.counter(
                        "splashdam_journal_forced_files_total",
                        "Files and directories forced to disk for journal entries.")
                .add(filesForced.value());
        page.histogram("splashdam_journal_force_seconds", "Time to write a journal entry and to force it to disk.")
                .addSeconds(forceTimes);
        page.bound("journal.bytes", journal.usedBytes(), journal.capacityBytes());
    }
}
