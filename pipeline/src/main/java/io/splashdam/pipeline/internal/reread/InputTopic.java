package io.splashdam.pipeline.internal.reread;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.reset.Cluster;
import io.splashdam.pipeline.internal.task.AdoptedRecords;
import io.splashdam.pipeline.internal.task.TopicHistory;
import io.splashdam.pipeline.internal.task.TopicScan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Reads a topic that sources write. Its history begins at offset 0, or where the last {@link TopicRewrite} or move has put it. It
 * keeps no state.
 */
public record InputTopic(Cluster cluster, String pipelineId, String name) {

    /** Receives a record, which it may keep. */
    interface RecordReceiver {
        void accept(long offset, SourceRecord record);
    }

    /** Returns the offsets at which the history begins. Earlier records have been copied or replaced, and are not missing. */
    public List<Long> historyStart() {
        return progress().map(RewriteProgress::start).orElse(List.of());
    }

    /** Records that no record is missing before these offsets. No rewrite may be in progress. */
    public void setHistoryStart(List<Long> offsets) {
        records().put(RewriteProgress.TYPE, progressName(), RewriteProgress.done(offsets));
    }

    /** Returns true if a rewrite has begun, and has not finished. */
    public boolean isBeingRewritten() {
        return progress()
                .filter(each -> each.step() != RewriteProgress.Step.DONE)
                .isPresent();
    }

    Optional<RewriteProgress> progress() {
        return records().get(RewriteProgress.TYPE, progressName());
    }

    /** A topic that is created again has another id, and its history begins at 0. */
    String progressName() {
        boolean exists = cluster.logClient().partitionCount(name) > 0;
        return name + "/" + (exists ? cluster.logClient().topicId(name) : "");
    }

    public PipelineRecords records() {
        return new PipelineRecords(cluster.logClient(), pipelineId);
    }

    public AdoptedRecords adopted() {
        return AdoptedRecords.of(cluster.logClient(), records(), name);
    }

    /** Reads the whole history. Of an interrupted rewrite, it reads only the records with which that has begun, each of them once. */
    void readHistory(RecordReceiver receiver) {
        RewriteProgress progress = progress().orElse(null);
        if (progress == null) {
            read(List.of(), cluster.ends(name), receiver);
            return;
        }
        RecordReceiver ofCopies = (offset, record) -> {
            if (CopyHeader.of(record.headers()) != null) {
                receiver.accept(offset, record);
            }
        };
        switch (progress.step()) {
            case MARK ->
                read(progress.start(), progress.ends(), (offset, record) -> {
                    // A further attempt also passes the new reading of the one before it.
                    boolean isOld = offset < progress.before().ends().get(record.partition());
                    (isOld ? receiver : ofCopies).accept(offset, record);
                });
            case READ -> read(progress.start(), cluster.ends(name), ofCopies);
            case COPY_FIRST, COPY_REST -> read(progress.start(), progress.ends(), ofCopies);
            case SWITCH, DONE -> read(progress.start(), cluster.ends(name), receiver);
        }
    }

    /** Returns one of the oldest records that a test selects. */
    Optional<SourceRecord> first(Predicate<SourceRecord> isSelected) {
        List<SourceRecord> found = new ArrayList<>();
        new TopicHistory(cluster.logClient(), pipelineId, name)
                .read(0, record -> !(isSelected.test(record) && found.add(record)));
        return found.stream().findFirst();
    }

    /** Returns the oldest record that a test selects in each partition of the history. */
    List<SourceRecord> firstOfEachPartition(Predicate<SourceRecord> isSelected) {
        List<Long> start = historyStart();
        List<Long> ends = cluster.ends(name);
        Map<Integer, SourceRecord> found = new TreeMap<>();
        for (int number = 0; number < ends.size(); number++) {
            int only = number;
            List<Long> endOfOne = IntStream.rangeClosed(0, only)
                    .mapToObj(each -> each == only ? ends.get(only) : 0L)
                    .toList();
            RecordReceiver receiver = (_, record) -> {
                if (isSelected.test(record)) {
                    found.putIfAbsent(only, record);
                }
            };
            read(start, endOfOne, receiver, () -> found.containsKey(only));
        }
        return List.copyOf(found.values());
    }

    /** Returns the number of rows of a table that have been changed or deleted. Needs heap for each row. */
    public int changedRows() {
        Map<Long, Long> firstVersions = new HashMap<>();
        Set<Long> changed = new HashSet<>();
        readHistory((offset, row) -> {
            long key = RecordBag.hash(row.key(), null);
            long version = RecordBag.hash(row);
            if (firstVersions.computeIfAbsent(key, any -> version) != version) {
                changed.add(key);
            }
        });
        return changed.size();
    }

    /** Reads each partition between two offsets. A missing start stands for the beginning. */
    void read(List<Long> from, List<Long> ends, RecordReceiver receiver) {
        read(from, ends, receiver, () -> false);
    }

    private void read(List<Long> from, List<Long> ends, RecordReceiver receiver, BooleanSupplier isDone) {
        AdoptedRecords adopted = adopted();
        new TopicScan(cluster.logClient(), name)
                .read(
                        partition -> partition < from.size() ? from.get(partition) : 0,
                        ends,
                        (partition, offset, row) ->
                                receiver.accept(offset, adopted.marked(TopicHistory.recordOf(partition, row), offset)),
                        isDone);
    }
}
