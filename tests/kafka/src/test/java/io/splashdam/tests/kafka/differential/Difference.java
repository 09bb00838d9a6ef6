package io.splashdam.tests.kafka.differential;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A field that differs between the responses of both brokers.
 *
 * @param step the name of the request in the script
 * @param path the path of the field in the response
 * @param kafka the value in Kafka's response; "absent" if the field does not exist
 * @param ours the value in Splashdam's response; "absent" if the field does not exist
 * @param request the request that was sent to Splashdam
 */
record Difference(String step, String path, String kafka, String ours, ApiMessage request) {
    private static final String ABSENT = "absent";

    /** Sends all requests to both brokers, in the same order, and returns the differences. */
    static List<Difference> of(List<Step> steps, Side kafka, Side ours) {
        List<Difference> found = new ArrayList<>();
        for (Step step : steps) {
            ApiMessage request = step.request().apply(ours);
            if (ours.serves(request.apiKey())) {
                found.addAll(between(step, request, kafka.ask(step), ours.ask(step, request)));
            }
        }
        return found;
    }

    static List<Difference> between(
            Step step, ApiMessage request, Map<String, String> kafka, Map<String, String> ours) {
        List<Difference> found = new ArrayList<>();
        TreeSet<String> paths = new TreeSet<>(kafka.keySet());
        paths.addAll(ours.keySet());
        for (String path : paths) {
            String theirs = kafka.getOrDefault(path, ABSENT);
            String mine = ours.getOrDefault(path, ABSENT);
            // Only a success has this field. If one broker fails, the error code shows the difference.
            boolean isMessageOfOne = path.endsWith("errorMessage") && (theirs.equals(ABSENT) || mine.equals(ABSENT));
            if (!theirs.equals(mine) && !isMessageOfOne) {
                found.add(new Difference(step.toString(), path, theirs, mine, request));
            }
        }
        return found;
    }

    @Override
    public String toString() {
        return step + " | " + path + " | Kafka: " + kafka + " | ours: " + ours + " | " + request;
    }
}
