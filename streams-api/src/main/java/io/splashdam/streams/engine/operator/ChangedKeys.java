package io.splashdam.streams.engine.operator;

import io.splashdam.streams.errors.StreamsException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lets equal texts meet in a join. A source of files gives the text {@code 1.0} the key {@code 1}, but a field keeps that text. After a
 * miss, a join therefore tries the other form, if the topic shows that the source has changed this text. Owned by the task's thread.
 */
public final class ChangedKeys {
    /** The setting in which a pipeline passes the {@link Origins} to an application. */
    public static final String SETTING = "custom.splashdam.changed.keys";

    /** Matches the forms in which a whole double is printed: 17.0 and 1.7E7. */
    private static final Pattern DOUBLE = Pattern.compile("-?\\d+\\.0|-?\\d\\.\\d+E\\d\\d?");

    private static final Pattern WHOLE = Pattern.compile("-?\\d+");
    private static final int MAX_ANSWERS = 10_000;

    /**
     * Tells where the keys of an application come from. Thread-safe.
     *
     * @param topicsByStore the topic of a source whose keys a store has. The same applies to the records that reach a node
     * @param isChanged tells whether a topic has a text only under its changed key. It may read the topic
     * @param onMissed gets a topic, and a text that a join would have to match if the topic gets it later
     */
    public record Origins(
            Map<String, String> topicsByStore,
            Map<String, String> topicsByNode,
            BiPredicate<String, String> isChanged,
            BiConsumer<String, String> onMissed) {}

    private final BiPredicate<String, String> isChanged;
    private final BiConsumer<String, String> onMissed;
    private final @Nullable String tableTopic;
    private final @Nullable String ownTopic;

    /** The answers of the log since the last commit. */
    private final Map<List<String>, Boolean> answers = new HashMap<>();

    /** @param stores the stores of the table that a node looks up */
    public ChangedKeys(OperatorContext context, List<String> stores) {
        Origins origins = context.appConfigs().get(SETTING) instanceof Origins given
                ? given
                : new Origins(Map.of(), Map.of(), (_, _) -> false, (_, _) -> {});
        this.onMissed = origins.onMissed;
        this.isChanged = origins.isChanged;
        this.tableTopic = stores.stream()
                .map(origins.topicsByStore::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        this.ownTopic = origins.topicsByNode.get(context.name());
    }

    /** Returns the key under which the table may have the row for a key that it lacks, or null. */
    public @Nullable String otherForm(Field key) {
        if ((tableTopic == null && ownTopic == null) || key.isNull() || !(key.get() instanceof String text)) {
            return null;
        }
        if (tableTopic != null && text.indexOf('.') > 0 && DOUBLE.matcher(text).matches()) {
            return wholeForm(text);
        }
        return ownTopic != null && WHOLE.matcher(text).matches() ? text + ".0" : null;
    }

    /** Returns true if a key and its {@link #otherForm} come from the same text. */
    public boolean isSameText(Field key, String otherForm) {
        boolean isOwnChanged = otherForm.endsWith(".0");
        String topic = Objects.requireNonNull(isOwnChanged ? ownTopic : tableTopic);
        String text = isOwnChanged ? otherForm : String.valueOf(key.get());
        return hasChanged(topic, text);
    }

    private boolean hasChanged(String topic, String text) {
        if (answers.size() >= MAX_ANSWERS) {
            answers.clear();
        }
        return answers.computeIfAbsent(List.of(topic, text), any -> isChanged.test(topic, text));
    }

    /** Stops a join that has missed a key and cannot follow its other form, if the table's source has changed that key. */
    public void expectUnchanged(Field key) {
        String other = tableTopic == null ? null : otherForm(key);
        if (other != null && !other.endsWith(".0") && isSameText(key, other)) {
            throw failure(String.valueOf(key.get()), Objects.requireNonNull(tableTopic));
        }
    }

    private static StreamsException failure(String text, String topic) {
        return new StreamsException("the key " + text + " has no partner in this join, because the source of topic "
                + topic + " has changed it to " + wholeForm(text) + "; put that key in quotes in its file, or read the"
                + " field as a Long and join with String.valueOf(field)");
    }

    private static String wholeForm(String text) {
        return new BigDecimal(text).stripTrailingZeros().toPlainString();
    }

    /** Does the same for a join in which a later record of the table's source would match. The pipeline reports that record. */
    public void expectNeverChanged(Field key) {
        expectUnchanged(key);
        if (tableTopic != null && otherForm(key) instanceof String other && !other.endsWith(".0")) {
            onMissed.accept(tableTopic, String.valueOf(key.get()));
        }
    }

    /** Returns true if the records that look up the table have the keys of such a source. */
    public boolean mayChangeOwnKeys() {
        return ownTopic != null;
    }

    /**
     * Stops a join whose table gets a row such as {@code 1.0}, if the records for that row have the key {@code 1}, and so may reach
     * another task. The pipeline reports such a record if it arrives later.
     *
     * @param key must have its bytes, which rule out most keys
     */
    public void expectRowIsReachable(Field key) {
        boolean mayBeDouble = key.length() > 2 && key.bytes()[key.at() + key.length() - 2] == '.';
        if (ownTopic != null
                && mayBeDouble
                && key.get() instanceof String text
                && DOUBLE.matcher(text).matches()) {
            if (hasChanged(ownTopic, text)) {
                throw failure(text, ownTopic);
            }
            onMissed.accept(ownTopic, text);
        }
    }

    /** Called at each commit, because the topics may have got further rows. */
    public void forgetAnswers() {
        answers.clear();
    }
}
