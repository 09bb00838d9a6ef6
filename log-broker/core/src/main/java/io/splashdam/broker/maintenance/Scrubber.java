package io.splashdam.broker.maintenance;

import io.splashdam.broker.config.StorageConfig;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.follower.Scheduler;
import io.splashdam.broker.log.PartitionLog;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.CorruptLogException;
import io.splashdam.broker.log.segment.LogEnd;
import io.splashdam.broker.log.segment.LogReader;
import io.splashdam.broker.log.segment.Segment;
import io.splashdam.broker.log.segment.SegmentCheck;
import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.supervision.RepeatLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads all segments regularly, so that damage is found while other replicas can still repair it. It works in short
 * steps on the thread of its scheduler, which owns the state, and waits between them to keep its rate.
 */
public final class Scrubber implements MetricSource {
    private static final RepeatLog log = RepeatLog.of(Scrubber.class);

    /** The first pass waits, because a broker that has just started is busy catching up. */
    private static final long MAX_FIRST_DELAY_MS = 600_000;

    /** A step counts as at least this many bytes, which limits the operations for small segments. */
    private static final int MIN_STEP_BYTES = 64 << 10;

    private final LogDirectory directory;
    private final StorageConfig config;
    private final Scheduler scheduler;
    private final Deque<PartitionLog> logs = new ArrayDeque<>();
    private final Counter checkedBytes = new Counter();
    private final Counter passes = new Counter();
    private @Nullable ByteBuffer buffer;
    private @Nullable SegmentCheck check;
    private int truncations;
    private long nextOffset;
    private long passStartMs;

    public Scrubber(LogDirectory directory, StorageConfig config, Scheduler scheduler) {
        this.directory = directory;
        this.config = config;
        this.scheduler = scheduler;
        if (config.scrubBytesPerSecond() > 0) {
            scheduler.schedule(Math.min(MAX_FIRST_DELAY_MS, config.scrubIntervalMs()), this::beginPass);
        }
    }

    private void beginPass() {
        passStartMs = scheduler.nowMs();
        // Otherwise a broker that restarts within each pass would never check the last logs.
        List<PartitionLog> all = new ArrayList<>(directory.logs());
        Collections.rotate(all, (int) passStartMs);
        logs.addAll(all);
        step();
    }

    private void step() {
        PartitionLog current = logs.peek();
        if (current == null) {
            passes.increment();
            scheduler.schedule(
                    Math.max(0, config.scrubIntervalMs() - (scheduler.nowMs() - passStartMs)), this::beginPass);
            return;
        }
        int bytes = 0;
        try {
            bytes = checkNextPart(current);
            checkedBytes.add(bytes);
        } catch (IOException e) {
            onFailure(current, e);
        } finally {
            long costBytes = Math.max(MIN_STEP_BYTES, bytes);
            scheduler.schedule(costBytes * 1_000 / config.scrubBytesPerSecond(), this::step);
        }
    }

    private int checkNextPart(PartitionLog current) throws IOException {
        SegmentCheck running =
                check == null || check.isDone() || !isPartOf(current, check) ? nextCheck(current) : check;
        check = running;
        if (running == null) {
            logs.remove();
            nextOffset = 0;
            return 0;
        }
        buffer = buffer == null ? SegmentCheck.newBuffer() : buffer;
        return running.step(buffer);
    }

    private @Nullable SegmentCheck nextCheck(PartitionLog current) {
        truncations = current.truncator().count();
        LogEnd end = current.end();
        Segment[] segments = current.segments().all();
        if (nextOffset == 0 && !current.isDeleted()) {
            current.damage().forgetBelow(segments[0].baseOffset());
        }
        if (current.isDeleted() || current.isFailed() || current.damage().isDamaged()) {
            return null;
        }
        for (Segment each : segments) {
            long base = each.baseOffset();
            if (base >= nextOffset && base <= end.segment().baseOffset() && LogReader.limitOf(each, end) > 0) {
                nextOffset = base + 1;
                return new SegmentCheck(directory.disk(), each, end);
            }
        }
        return null;
    }

    /** Returns false if retention, compaction or a truncation has changed the segment since its check began. */
    private boolean isPartOf(PartitionLog current, SegmentCheck running) {
        return !current.isDeleted()
                && current.truncator().count() == truncations
                && Arrays.asList(current.segments().all()).contains(running.segment());
    }

    /** A sector that cannot be read is damage too, but a lack of file descriptors is not. */
    private void onFailure(PartitionLog current, IOException e) {
        SegmentCheck failed = Objects.requireNonNull(check);
        check = null;
        boolean isReplaced =
                e instanceof CorruptLogException found && !failed.segment().hasFile(found.file());
        if (e instanceof FileSystemException || e instanceof ClosedChannelException) {
            log.warn("Could not check {}: {}", failed.segment(), FailureText.of(e));
        } else if (!isReplaced && isPartOf(current, failed)) {
            String reason = e instanceof CorruptLogException
                    ? String.valueOf(e.getMessage())
                    : failed.segment() + " cannot be read: " + FailureText.of(e);
            current.damage().report(Math.max(failed.segment().baseOffset(), current.startOffset()), reason);
        }
    }

    @Override
    public void writeTo(MetricPage page) {
        page.counter("splashdam_scrub_bytes_total", "Bytes of segments that the scrubber has checked.")
                .add(checkedBytes.value());
        page.counter("splashdam_scrub_passes_total", "Passes of the scrubber over all segments.")
                .add(passes.value());
        page.gauge("splashdam_damaged_replicas", "Replicas that are damaged, or not yet in sync after a repair.")
                .add(directory.logs().stream()
                        .filter(each -> !each.damage().isSound())
                        .count());
    }
}
