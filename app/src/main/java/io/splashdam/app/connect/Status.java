package io.splashdam.app.connect;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Sums up the states of a connector and its tasks.
 *
 * @param state FAILED if any of them has failed, else the state that all have, else CHANGING
 * @param trace that of the first failure, or empty
 */
record Status(String state, int tasks, int runningTasks, List<String> workers, String trace) {
    static final String RUNNING = "RUNNING";
    static final String PAUSED = "PAUSED";
    static final String STOPPED = "STOPPED";
    static final String FAILED = "FAILED";
    static final String CHANGING = "CHANGING";

    /** @param info the connector's resource, which also lists the tasks that have no status yet */
    static Status of(JsonNode info, JsonNode status) {
        List<String> ofTasks = status.path("tasks").findValuesAsString("state");
        Set<String> states = new HashSet<>(status.findValuesAsString("state"));
        int tasks = info.path("tasks").size();
        String state = states.contains(FAILED)
                ? FAILED
                : states.size() == 1 && ofTasks.size() == tasks
                        ? states.iterator().next()
                        : CHANGING;
        return new Status(
                state,
                tasks,
                Collections.frequency(ofTasks, RUNNING),
                (tasks == 0 ? status : status.path("tasks"))
                        .findValuesAsString("worker_id").stream().distinct().toList(),
                status.findValuesAsString("trace").stream().findFirst().orElse(""));
    }

    boolean is(String... states) {
        return List.of(states).contains(state);
    }
}
