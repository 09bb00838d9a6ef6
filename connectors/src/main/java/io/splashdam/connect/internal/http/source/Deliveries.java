package io.splashdam.connect.internal.http.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.DigestTable;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.task.Receiver;
import io.splashdam.pipeline.internal.task.TopicTail;
import io.splashdam.streams.engine.source.LineHeader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes a request that its sender repeats. The first record of a request has the id of its delivery as its mark, so the topic
 * shows which deliveries any process has committed. Owned by the thread of the source.
 */
final class Deliveries implements AutoCloseable {
    /** Stripe retries for three days, and GitHub lets a user repeat a delivery for as long. */
    private static final long MEMORY_MS = Duration.ofDays(7).toMillis();

    /** The marks of other sources do not begin with this character. */
    private static final String PREFIX = "=";

    private static final Pattern MARK = Pattern.compile(PREFIX + "[\\w-]{22}");

    private final Receiver.Context context;
    private final InstantSource clock;
    private @Nullable TopicTail topic;

    /** The ids of the present period and of the one before it. */
    private DigestTable recent = new DigestTable(0);

    private DigestTable earlier = new DigestTable(0);
    private long periodStartMs;

    Deliveries(Receiver.Context context, InstantSource clock) {
        this.context = context;
        this.clock = clock;
        this.periodStartMs = clock.millis();
    }

    /**
     * Returns the id of a delivery, or null if its request has none. Any thread may call it.
     *
     * @param signedId the id that the signature scheme of the source gives to a delivery
     */
    static @Nullable Digest idOf(
            String source, @Nullable String signedId, Function<String, @Nullable String> headers, byte[] body) {
        if (signedId != null && !signedId.isEmpty()) {
            return digestOf(source, signedId).finish();
        }
        String contentType = Objects.requireNonNullElse(headers.apply("Content-Type"), "");
        String id = headers.apply("Idempotency-Key");
        if (id == null && headers.apply("ce-id") instanceof String event) {
            id = headers.apply("ce-source") + "\n" + event;
        } else if (id == null && contentType.toLowerCase(Locale.ROOT).startsWith("application/cloudevents")) {
            // The body has the source and the id.
            id = "cloudevents";
        }
        // A client that uses an id again for other records must not lose them.
        return id == null || id.isEmpty()
                ? null
                : digestOf(source, id).add(body).finish();
    }

    private static Digester digestOf(String source, String id) {
        return new Digester().add(source.getBytes(UTF_8)).add(id.getBytes(UTF_8));
    }

    /** Returns the header by which the topic knows a delivery. */
    static Header markOf(Digest id) {
        byte[] bytes = ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(id.high())
                .putLong(id.low())
                .array();
        return LineHeader.ofMark(
                PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
    }

    /** Reads the deliveries that have been committed meanwhile. The source must have no uncommitted records. */
    void update() {
        long nowMs = clock.millis();
        if (nowMs - periodStartMs >= MEMORY_MS) {
            earlier.close();
            earlier = recent;
            recent = new DigestTable(0);
            periodStartMs = nowMs;
        }
        topic = topic != null ? topic : context.follow(nowMs - MEMORY_MS);
        topic.readMarks(this::add);
    }

    private void add(String mark) {
        // Any producer can write a header.
        if (MARK.matcher(mark).matches()) {
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(mark.substring(PREFIX.length())));
            recent.add(new Digest(bytes.getLong(), bytes.getLong()));
        }
    }

    boolean contains(Digest id) {
        return recent.find(id) != DigestTable.MISSING || earlier.find(id) != DigestTable.MISSING;
    }

    @Override
    public void close() {
        recent.close();
        earlier.close();
        if (topic != null) {
            topic.close();
        }
    }
}
