package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.console.LetterLedger;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.console.messages.NewRecord;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.read.Readers;
import io.splashdam.console.read.TopicReader;
import io.splashdam.console.read.UnavailableException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the dead letters that have been replayed or dismissed, in a {@link LetterLedger}. Committed offsets would not do,
 * because they expire, and because letters are handled in any order.
 */
final class Ledger {
    static final String TOPIC = LetterLedger.TOPIC;

    private static final long MARKER_WAIT_MS = 1_000;
    private static final long MARKER_PAUSE_NS = 10_000_000;

    private final LetterLog log;
    private final Readers readers;
    private final Map<String, BitSet> blocks = new HashMap<>();
    private @Nullable UUID ledgerId;
    private @Nullable String format;
    private long position;
    private boolean hasForgotten;

    Ledger(LetterLog log, Readers readers) {
        this.log = log;
        this.readers = readers;
    }

    /** Returns the name of the topic. A dead letter topic must have been found. */
    String name() {
        return Objects.requireNonNull(log.ledger());
    }

    void create() {
        readers.topics().createIfAbsent(name(), LetterLedger.SETTINGS);
    }

    /** Returns the offset up to which the topic has been read. */
    long position() {
        return position;
    }

    /** Reads the committed changes of all nodes. Fails if the topic has a newer format. */
    void catchUp() {
        TopicImage topic = readers.topics().find(name());
        if (topic == null) {
            return;
        }
        if (!topic.id().equals(ledgerId)) {
            ledgerId = topic.id();
            format = null;
            position = 0;
        }
        TopicReader reader = readers.open(topic);
        position = reader.read(0, position, reader.stableEnd(0), (record, outcome) -> {
            byte[] key = record.keyCopy();
            ByteBuffer bits = record.value();
            String name = key == null ? null : new String(key, UTF_8);
            if (FormatVersion.KEY.equals(name) && !outcome.isUncommitted()) {
                format = bits == null ? null : UTF_8.decode(bits).toString();
            } else if (outcome == Outcome.COMMITTED
                    && name != null
                    && bits != null
                    && bits.remaining() <= LetterLedger.BLOCK_OFFSETS / Byte.SIZE) {
                blocks.put(name, BitSet.valueOf(bits));
            }
        });
        FormatVersion.HANDLED_DEAD_LETTERS.check("topic " + name(), format, UnavailableException::new);
    }

    /** Forgets the entries of topics that this node does not know. Usually they have been deleted. */
    void forgetUnknownTopics() {
        hasForgotten |= blocks.keySet().removeIf(key -> !isOfKnownTopic(key));
    }

    private boolean isOfKnownTopic(String key) {
        try {
            return log.exists(UUID.fromString(key.split("/", 2)[0]));
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Makes {@link #catchUp} read forgotten entries again, because another node may have known a new topic earlier. */
    void onNewTopic() {
        position = hasForgotten ? 0 : position;
        hasForgotten = false;
    }

    /** Fails unless all changes below an offset are known. */
    void catchUpTo(long end) {
        catchUp();
        // Apache Kafka confirms a commit before it has written the markers.
        for (BooleanSupplier hasTime = Readers.timer(MARKER_WAIT_MS);
                position < end && hasTime.getAsBoolean();
                catchUp()) {
            LockSupport.parkNanos(MARKER_PAUSE_NS);
        }
        if (position < end) {
            throw new UnavailableException("an earlier transaction in " + name() + " has not ended");
        }
    }

    boolean isHandled(UUID topicId, Position letter) {
        BitSet bits = blocks.get(key(topicId, letter));
        return bits != null && bits.get(bit(letter));
    }

    /** Returns the records that mark letters as handled. */
    List<NewRecord> entries(UUID topicId, List<Letter> letters) {
        Map<String, BitSet> changed = new HashMap<>();
        for (Letter letter : letters) {
            changed.computeIfAbsent(key(topicId, letter.position()), key ->
                            (BitSet) blocks.getOrDefault(key, new BitSet()).clone())
                    .set(bit(letter.position()));
        }
        return changed.entrySet().stream()
                .map(block -> new NewRecord(
                        readers.topics().nowMs(),
                        block.getKey().getBytes(UTF_8),
                        block.getValue().toByteArray(),
                        List.of()))
                .toList();
    }

    private static String key(UUID topicId, Position letter) {
        return LetterLedger.key(topicId.toString(), letter.partition(), letter.offset());
    }

    private static int bit(Position letter) {
        return LetterLedger.bit(letter.offset());
    }
}
