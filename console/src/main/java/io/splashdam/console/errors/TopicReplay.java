package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.migration.RenamedHeaders;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.broker.record.RowBlock;
import io.splashdam.console.http.User;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.BlockRows;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.Topics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Appends dead letters to their original topic. A letter does not always hold the record that was read from there: a join
 * keeps what it has received from earlier operators. So each letter is compared with the original record, which also
 * provides the headers and the timestamp.
 */
final class TopicReplay extends Replay {
    private final TopicReader originals;

    /** By the value of {@link Failure#READER}. */
    private final Map<String, Boolean> isPresent = new HashMap<>();

    /** @param rows null unless the record is a block */
    private record Original(
            NewRecord record, Outcome outcome, @Nullable List<RowBlock.Row> rows) {}

    TopicReplay(Topics topics, User user, TopicReader letters, TopicImage target, Selection selection) {
        super(topics, user, letters, target, selection);
        // The pauses of the other reader cover the work of both.
        this.originals = topics.open(target, read -> user.charge(QuotaType.FETCH, read));
    }

    @Override
    int partition(Letter letter) {
        return letter.originalPartition();
    }

    @Override
    @Nullable
    NewRecord prepare(Letter letter, NewRecord dead) {
        if (letter.originalPartition() >= target.partitions()) {
            return refuse("The original partition does not exist.");
        }
        Original found = isOfEarlierTopic(letter) ? null : original(letter, dead);
        if (found != null && found.outcome().isUncommitted()) {
            return refuse("The transaction of the original message was aborted or is still open.");
        }
        NewRecord original = found == null ? null : found.record();
        if ((original == null || isOfResetReader(dead)) && !Boolean.TRUE.equals(selection.unverified())) {
            return leaveUnverified(letter);
        }
        if (original == null ? dead.key() == null && dead.value() == null : !hasSameContent(dead, original)) {
            return refuse(
                    "The dead letter does not hold the original message, but probably what an operator made of it."
                            + " Republish the original message instead.");
        }
        if (isReplaced(letter, dead)) {
            return refuse(
                    "A later record with the same key exists, and a replay would overwrite its row. Dismiss the letter.");
        }
        // With the timestamp of a deleted record, retention could delete the new one before it is read.
        return new NewRecord(
                original == null || original.timestampMs() < 0 ? topics.nowMs() : original.timestampMs(),
                dead.key(),
                value(dead),
                addressed(original == null ? Failure.withoutOwn(dead.headers()) : original.headers(), letter));
    }

    private List<RecordHeader> addressed(List<RecordHeader> headers, Letter letter) {
        List<RecordHeader> all = new ArrayList<>(headers);
        // The original may be a copy itself.
        all.removeIf(header -> header.key().equals(Failure.FOR));
        if (!recipient(letter).isEmpty()) {
            all.add(new RecordHeader(Failure.FOR, recipient(letter).getBytes(UTF_8)));
        }
        return all;
    }

    /** A recalculation creates a topic again. An equal record at the same offset may then have been written to the target. */
    private boolean isOfEarlierTopic(Letter letter) {
        return letter.originalTopicId() != null && !target.id().equals(letter.originalTopicId());
    }

    /** After a reset, a recalculation or a rollback, the application may have read the record again, and succeeded. */
    private boolean isOfResetReader(NewRecord dead) {
        // A record that has failed before has several sets of headers, of which the last one applies.
        return dead.headers().reversed().stream()
                .takeWhile(header -> !Failure.isErrorHeader(header))
                .filter(header -> header.key().equals(Failure.READER))
                .flatMap(header -> Stream.ofNullable(header.value()))
                .anyMatch(value -> !isPresent.computeIfAbsent(new String(value, UTF_8), this::exists));
    }

    private boolean exists(String address) {
        TopicImage topic = topics.find(address.split("/", 2)[0]);
        return topic != null && address.equals(topic.name() + "/" + topic.id());
    }

    private boolean isReplaced(Letter letter, NewRecord dead) {
        boolean keepsLastRow = letter.recipient().equals(Failure.TABLES)
                || dead.headers().stream()
                        .map(header -> RenamedHeaders.presentName(header.key()))
                        .anyMatch(Failure.UPSERT::equals);
        if (dead.key() == null || !keepsLastRow) {
            return false;
        }
        int partition = letter.originalPartition();
        long from = Math.max(originals.start(partition), isOfEarlierTopic(letter) ? 0 : letter.originalOffset() + 1);
        var search = new KeySearch(dead.key(), letter.recipient().getBytes(UTF_8));
        originals.read(partition, from, originals.stableEnd(partition), search);
        return search.isFound;
    }

    /** The offset of a row is derived from that of its block. The exchange may have changed, so both meanings are tried. */
    private @Nullable Original original(Letter letter, NewRecord dead) {
        long offset = letter.originalOffset();
        Original found = find(letter, offset);
        if (!BlockRows.mayBeIn(target.name())
                || offset < 0
                || (found != null && hasSameContent(dead, found.record()))) {
            return found;
        }
        Original block = find(letter, offset / RowBlock.MAX_ROWS);
        int index = (int) (offset % RowBlock.MAX_ROWS);
        if (block != null) {
            List<RowBlock.Row> rows = block.rows();
            if (rows != null && index < rows.size()) {
                RowBlock.Row row = rows.get(index);
                return new Original(
                        new NewRecord(row.timestampMs(), row.key(), row.value(), row.headers()), block.outcome(), null);
            }
            // A replayed record counts as a block with one row.
            if (index == 0 && hasSameContent(dead, block.record())) {
                return block;
            }
        }
        return found == null || found.rows() != null ? null : found;
    }

    private @Nullable Original find(Letter letter, long offset) {
        return originals.find(
                letter.originalPartition(),
                offset,
                (record, outcome) -> new Original(NewRecord.copyOf(record), outcome, BlockRows.of(record)));
    }

    private static boolean hasSameContent(NewRecord a, NewRecord b) {
        return Arrays.equals(a.key(), b.key()) && Arrays.equals(a.value(), b.value());
    }

    /** Reads until it finds a committed record with a key, other than a copy for another reader. */
    private static final class KeySearch implements TopicReader.Visitor {
        private final byte[] key;
        private final byte[] reader;
        private boolean isFound;

        KeySearch(byte[] key, byte[] reader) {
            this.key = key;
            this.reader = reader;
        }

        @Override
        public void onRecord(RecordView record, Outcome outcome) {
            isFound |= !outcome.isUncommitted() && Arrays.equals(record.keyCopy(), key) && !isForOtherReader(record);
        }

        private boolean isForOtherReader(RecordView record) {
            return record.headerCount() <= NewRecord.MAX_HEADERS
                    && record.headers().stream()
                            .anyMatch(header ->
                                    header.key().equals(Failure.FOR) && !Arrays.equals(header.value(), reader));
        }

        @Override
        public boolean isFull() {
            return isFound;
        }
    }
}
