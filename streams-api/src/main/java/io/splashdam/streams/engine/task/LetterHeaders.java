package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.ReplayTarget;
import java.util.Map;

/** Names the headers with which a dead letter returns to its application. The console knows these names too. */
public final class LetterHeaders {
    /** Follows the application id in the name of the topic that takes the letters back. */
    public static final String TOPIC_SUFFIX = "-splashdam" + ReplayTarget.TOPIC_SUFFIX;

    public static final Map<String, String> TOPIC_SETTINGS = Map.of("cleanup.policy", "compact");

    static final String PREFIX = "splashdam.replay.";

    /** The name and the id of that topic, as {@code NAME/ID}. A reset changes the id. */
    public static final String TO = PREFIX + "to";

    /** Has the value of {@link #TO} in the letter of an input table, which a replay appends to its original topic. */
    static final String READER = PREFIX + "reader";

    /** A {@link LetterEntry}. */
    static final String ENTRY = PREFIX + "entry";

    /** Marks a letter whose value is the record that enters, so that a user may edit it. */
    static final String EDITABLE = PREFIX + "editable";

    /** Says why a letter cannot be replayed. */
    public static final String OBSTACLE = PREFIX + "obstacle";

    // The console adds these when it replays a letter: its key and value, and the topic that it comes from.
    static final String KEY = PREFIX + "key";
    static final String VALUE = PREFIX + "value";
    static final String FROM = PREFIX + "from";

    private LetterHeaders() {}
}
