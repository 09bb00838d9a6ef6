package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.OperatorContext;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the subscription of a left row after an outdated response, at most once until the row changes. A value whose
 * bytes differ with each lookup would otherwise be asked for without end.
 *
 * <p>Shared by the {@link SubscriptionSender} and the {@link ResponseJoin} of a join. Owned by their task's thread.
 */
final class SubscriptionRetries {
    /**
     * A key stays in {@link #unresolved} until the change of its row has left the cache, which is at the next commit.
     * If the bytes of its value differ with each lookup, it stays for ever, so the oldest keys are removed.
     */
    static final int MAX_UNRESOLVED_KEYS = 100_000;

    private final Codec<?> keySerde;
    private final ByteSink bytes = new ByteSink(64);

    /** The keys that have had no response since their retry. Every retry gets a response. */
    private final Set<ByteBuffer> awaited = new HashSet<>();

    /** The keys that have had only outdated responses since their retry, the oldest first. */
    private final Set<ByteBuffer> unresolved = new LinkedHashSet<>();

    /** Has the fingerprints of the last subscriptions, by the hash of their keys. A lost one costs a needless retry. */
    private final long[] sent = new long[1 << 10];

    private BiConsumer<Row, @Nullable Object> sender = (row, foreignKey) -> {
        throw new IllegalStateException(
                "Expected the sender of subscriptions in the task of their responses, but found none");
    };

    SubscriptionRetries(Codec<?> keySerde) {
        this.keySerde = keySerde;
    }

    /** Returns the retries of a join in this task. */
    static SubscriptionRetries of(OperatorContext context, ForeignKeyJoin join) {
        return context.shared(join.subscriptionTopic(), () -> new SubscriptionRetries(join.leftKeyCodec(context)));
    }

    /** Sets the function that subscribes a row to a foreign key, with a response even if there is no match. */
    void setSender(BiConsumer<Row, @Nullable Object> sender) {
        this.sender = sender;
    }

    /** Called for each subscription of a row that exists. */
    void onSent(byte[] key, ValueHash hash) {
        int ofKey = Arrays.hashCode(key);
        sent[ofKey & (sent.length - 1)] = hash.low() + ofKey;
    }

    /** Returns true if this version of a row is known to have a subscription. */
    boolean wasSent(Row row, ValueHash hash) {
        int ofKey = Arrays.hashCode(row.key().toArray(keySerde, bytes));
        return sent[ofKey & (sent.length - 1)] == hash.low() + ofKey;
    }

    /** Sends the subscription of a row again, unless that has been done since its last change or valid response. */
    void retry(Row current, @Nullable Object foreignKey) {
        ByteBuffer key = keyOf(current);
        if (!unresolved.contains(key) && awaited.add(key)) {
            sender.accept(current, foreignKey);
        }
    }

    /** Called for each outdated response, before a {@link #retry}. */
    void onOutdatedResponse(Row row) {
        if (awaited.isEmpty()) {
            return;
        }
        ByteBuffer key = keyOf(row);
        if (awaited.remove(key) && unresolved.add(key) && unresolved.size() > MAX_UNRESOLVED_KEYS) {
            unresolved.remove(unresolved.iterator().next());
        }
    }

    /** Called for a change of a row or a valid response. Returns true if the row's subscription had been repeated. */
    boolean end(Row row) {
        if (awaited.isEmpty() && unresolved.isEmpty()) {
            return false;
        }
        ByteBuffer key = keyOf(row);
        return awaited.remove(key) || unresolved.remove(key);
    }

    private ByteBuffer keyOf(Row row) {
        return ByteBuffer.wrap(row.key().toArray(keySerde, bytes));
    }
}
