package io.splashdam.console.errors;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.messages.NewRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Holds what the headers of a dead letter say. Anyone who can write to its topic can forge them.
 *
 * @param topic the topic of the record that has failed, or empty
 * @param topicId the id that this topic had, if the letter has it
 * @param offset the offset of that record, or -1
 * @param step the {@code retry} or the application that takes the letter back, or empty
 * @param task the partition of the task that has run this retry
 * @param refusal why the application cannot take the letter back, or empty
 * @param recipient the value of {@link #FOR} in a copy of the record, or empty if the letter does not name its reader
 */
record Failure(
        String exception,
        String message,
        String topic,
        @Nullable UUID topicId,
        int partition,
        long offset,
        String step,
        int task,
        String refusal,
        String recipient) {
    private static final String STREAMS = "__streams.errors.";
    private static final String CONNECT = "__connect.errors.";
    private static final String RETRY = "splashdam.retry.";

    /** Marks the letter of a sink that keeps only the last record of each row. */
    static final String UPSERT = CONNECT + "upsert";

    static final String STEP = RETRY + "step";
    private static final Pattern STEP_AND_TASK = Pattern.compile("([\\w.-]+-store)/(\\d{1,9})/.*");
    private static final int MAX_TEXT_BYTES = 300;

    /** Begins the headers with which an application takes a letter back. */
    static final String REPLAY = "splashdam.replay.";

    static final String TO = REPLAY + "to";

    /** Names the replay topic, as {@code NAME/ID}, of the application whose input table has failed. A reset changes the id. */
    static final String READER = REPLAY + "reader";

    /** Names the only reader of a copy: the group of a sink, or {@link #TABLES}. The engine knows this name too. */
    static final String FOR = REPLAY + "for";

    static final String TABLES = "tables";

    private static final String OBSTACLE = REPLAY + "obstacle";
    private static final Set<String> OF_REPLAYS = Set.of(STEP, TO, READER, OBSTACLE);
    private static final Pattern APPLICATION =
            Pattern.compile("([\\w.-]+" + ApplicationReplay.STEP_SUFFIX + ")" + StepReplay.TOPIC_SUFFIX + "/.*");

    /** Matches quoted values, and words with a digit such as numbers and ids. The status of an HTTP response stays. */
    private static final Pattern VARIABLE = Pattern.compile(
            "\"[^\"]*\"|\\B'[^']*'|(?!(?<=answered |HTTP |status )[1-5]\\d\\d\\b)(?<![\\w-])[\\w-]*\\d[\\w-]*(?:[.,:]\\d+)*");

    /** Returns null if the record has no such headers. Those of retries do not count, because results have them too. */
    static @Nullable Failure of(RecordView record) {
        List<RecordHeader> headers = record.headerCount() > NewRecord.MAX_HEADERS ? List.of() : record.headers();
        Map<String, String> texts = new HashMap<>();
        String prefix = null;
        // A record that has failed before has several sets of headers, of which the last one applies.
        for (RecordHeader header : headers) {
            byte[] value = header.value();
            if (isErrorHeader(header)) {
                prefix = header.key().startsWith(STREAMS) ? STREAMS : CONNECT;
                texts.keySet().removeAll(OF_REPLAYS);
            }
            if (isErrorHeader(header) || OF_REPLAYS.contains(header.key())) {
                texts.put(
                        header.key(),
                        value == null ? "" : new String(value, 0, Math.min(value.length, MAX_TEXT_BYTES), UTF_8));
            }
        }
        if (prefix == null) {
            return null;
        }
        boolean isStreams = prefix.equals(STREAMS);
        Matcher step = STEP_AND_TASK.matcher(texts.getOrDefault(STEP, ""));
        boolean hasStep = step.matches();
        Matcher application = APPLICATION.matcher(texts.getOrDefault(TO, ""));
        return new Failure(
                texts.getOrDefault(prefix + (isStreams ? "exception" : "exception.class.name"), "")
                        .split(":", 2)[0],
                texts.getOrDefault(prefix + (isStreams ? "message" : "exception.message"), ""),
                texts.getOrDefault(prefix + "topic", ""),
                id(texts.getOrDefault(prefix + "topic.id", "")),
                (int) Math.min(Integer.MAX_VALUE, number(texts.getOrDefault(prefix + "partition", ""))),
                number(texts.getOrDefault(prefix + "offset", "")),
                hasStep ? step.group(1) : application.matches() ? application.group(1) : "",
                hasStep ? Integer.parseInt(step.group(2)) : -1,
                texts.getOrDefault(OBSTACLE, ""),
                texts.containsKey(READER) ? TABLES : texts.getOrDefault(prefix + "group", ""));
    }

    private static @Nullable UUID id(String text) {
        try {
            return text.isEmpty() ? null : UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static long number(String text) {
        try {
            return Math.max(-1, Long.parseLong(text));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    static boolean isErrorHeader(RecordHeader header) {
        return header.key().startsWith(STREAMS) || header.key().startsWith(CONNECT);
    }

    /** Returns the headers without those that the failure has added. */
    static List<RecordHeader> withoutOwn(List<RecordHeader> headers) {
        return headers.stream()
                .filter(header -> !isErrorHeader(header)
                        && !header.key().startsWith(RETRY)
                        && !header.key().equals(READER))
                .toList();
    }

    /** Returns the message without the parts that differ between records with the same error. */
    String pattern() {
        String line = message.lines().findFirst().orElse("");
        // The JVM quotes code in these messages, not data.
        return exception.endsWith("NullPointerException") && line.startsWith("Cannot ")
                ? line
                : VARIABLE.matcher(line).replaceAll("…");
    }

    /** Returns why the headers alone rule out a replay, or an empty text. */
    String obstacle() {
        if (!step.isEmpty()) {
            return "";
        }
        if (!refusal.isEmpty()) {
            return refusal;
        }
        if (exception.endsWith(".LateRecordException")) {
            return "The record would be late again, and a recalculation would then count it twice. Recalculate instead.";
        }
        if (topic.isEmpty() || partition < 0) {
            return "The record has no original topic. It comes from a source connector, a punctuator or a state store.";
        }
        return offset < 0 ? "The record failed after a repartitioning in memory, so no topic has contained it." : "";
    }
}
