package io.splashdam.streams.engine.log;

import io.splashdam.streams.engine.plan.StartFailure;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads the topic {@code APPLICATION_ID-splashdam-reset}, in which {@code splashdam reset} records its progress
 * (docs/internals/design/recalculation.md). The topic exists only if the application has been reset.
 *
 * <pre>
 *   key: state            value: a {@link ResetState}
 *   key: reached/TOPIC    value: the time of the newest record that was processed before the reset, in ms
 *   key: processed/TOPIC/PARTITION    value: the offset that had been reached, a space, and the id of the topic
 * </pre>
 */
public final class ResetMarker {
    /** What follows the application id in the name of the topic. */
    public static final String SUFFIX = "-splashdam-reset";

    /** The same for the topic in which a rescale collects the new state. */
    public static final String RESCALE_SUFFIX = "-splashdam-rescale";

    /** The key of the progress. */
    public static final String KEY = "state";

    /** What precedes the name of an input in the key of its time. */
    public static final String REACHED = "reached/";

    /** The same for the key of the offset of a partition. */
    static final String PROCESSED = "processed/";

    private ResetMarker() {}

    /** Returns the name of an application's topic. */
    public static String topicOf(String applicationId) {
        return applicationId + SUFFIX;
    }

    /**
     * Returns a text that changes with each reset, and is empty before the first one.
     *
     * @throws StartFailure if a reset has not finished
     */
    public static String generation(LogClient logClient, String applicationId) {
        ResetState state = state(logClient, applicationId);
        if (state instanceof ResetState.Pending pending) {
            throw new StartFailure("The " + pending.name() + " of application " + applicationId
                    + " has not finished, so its offsets and stores do not match; repeat " + pending.remedy());
        }
        return state.encode();
    }

    /** Returns the progress of the last operation on an application. */
    public static ResetState state(LogClient logClient, String applicationId) {
        return ResetState.parse(read(logClient, applicationId).getOrDefault(KEY, ""));
    }

    /** Returns the time of the newest record of each input that has been processed since the last reset. */
    public static Map<String, Long> committedMs(LogClient logClient, String applicationId) {
        Map<String, Long> times = new HashMap<>();
        logClient
                .latestCommits(applicationId)
                .forEach((input, commit) -> times.merge(input.topic(), commit.partitionTimeMs(), Math::max));
        times.values().removeIf(timeMs -> timeMs < 0);
        return times;
    }

    /** Returns {@link #committedMs}, or the times before the reset if the application has not reached them again. */
    public static Map<String, Long> reachedMs(LogClient logClient, String applicationId) {
        return InputHistory.read(logClient, applicationId).reachedMs();
    }

    /** Returns all entries, or none if the topic does not exist. */
    public static Map<String, String> read(LogClient logClient, String applicationId) {
        String topic = topicOf(applicationId);
        // A request for the topic itself would fail if the application has no permission for this name.
        return logClient.topics().contains(topic) ? CompactedTopic.read(logClient, topic) : Map.of();
    }
}
