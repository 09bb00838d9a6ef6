package io.splashdam.app.connect;

import io.splashdam.pipeline.internal.plugin.PluginErrors;
import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.RestApi;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Changes single connectors, and waits for the effect. Owned by one thread. */
record Connectors(RestApi api) {
    static final RestApi.Server WORKER = new RestApi.Server(
            "worker",
            "--connect",
            "splashdam broker --connect HOST:PORT",
            Connectors::isTemporary,
            body -> PluginErrors.of(body.path("message").asString("").replace('\n', ' ')));

    private static final int NOT_FOUND = 404;
    private static final int REBALANCING = 409;

    /** While a worker starts, Jetty answers for it. A rebalance ends soon. */
    private static boolean isTemporary(RestApi.Response response) {
        return response.statusCode() == REBALANCING
                || (response.statusCode() >= NOT_FOUND
                        && (response.body().contains("rebalance is expected")
                                || (!response.body().contains("error_code")
                                        && response.headers()
                                                .firstValue("Server")
                                                .orElse("")
                                                .startsWith("Jetty"))));
    }

    /** Nothing shows that a restart has begun, so an earlier failure counts only after this time. */
    private static final long RESTART_NS = 2_000_000_000L;

    static String path(String name) {
        return "/connectors/" + RestApi.encode(name);
    }

    static Map<String, String> strings(JsonNode object) {
        Map<String, String> values = new TreeMap<>();
        object.properties()
                .forEach(each -> values.put(each.getKey(), each.getValue().asString("")));
        return values;
    }

    /** Returns the settings of a connector, or none if it does not exist. */
    Map<String, String> config(String name) {
        return strings(api.find(path(name) + "/config"));
    }

    Status status(String name) {
        return Status.of(api.find(path(name)), api.find(path(name) + "/status"));
    }

    void put(String name, Map<String, String> config) {
        api.send("PUT", path(name) + "/config", config);
    }

    /** @param action stop, pause or resume */
    void request(String name, String action) {
        api.send("PUT", path(name) + "/" + action, null);
    }

    /** Removes the tasks, and with them their earlier states. */
    void stop(String name) {
        request(name, "stop");
        api.repeat(
                () -> api.get(path(name) + "/status"),
                status -> status.path("tasks").isEmpty()
                        && List.of(Status.STOPPED, Status.FAILED)
                                .contains(status.at("/connector/state").asString("")));
    }

    void pause(String name) {
        request(name, "pause");
        await(name, status -> status.is(Status.PAUSED), 0);
    }

    void resume(String name) {
        request(name, "resume");
        awaitRunning(name, false);
    }

    void restart(String name) {
        long beginNs = System.nanoTime();
        api.send("POST", path(name) + "/restart?includeTasks=true", null);
        await(
                name,
                status -> System.nanoTime() - beginNs > RESTART_NS
                        && status.is(Status.RUNNING, Status.PAUSED, Status.STOPPED),
                RESTART_NS);
    }

    void delete(String name) {
        api.send("DELETE", path(name), null);
    }

    /** Waits for running tasks. Returns a status without tasks if the plugin has created none in time. */
    Status awaitRunning(String name, boolean hasFailedBefore) {
        return await(name, status -> status.is(Status.RUNNING) && status.tasks() > 0, hasFailedBefore ? RESTART_NS : 0);
    }

    private Status await(String name, Predicate<Status> isReached, long patienceNs) {
        long beginNs = System.nanoTime();
        Status last = api.repeat(
                () -> status(name),
                isReached.or(status -> status.is(Status.FAILED) && System.nanoTime() - beginNs >= patienceNs));
        if (last.is(Status.FAILED)) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "connector " + name + ": "
                            + PluginErrors.of(new Secrets().add(config(name)).hide(last.trace())),
                    "");
        }
        if (!isReached.test(last) && !(last.is(Status.RUNNING) && last.tasks() == 0)) {
            throw new CommandFailure(
                    ExitCode.UNREACHABLE,
                    "connector " + name + " is still " + last.state(),
                    "see the worker's log, or increase --timeout-ms");
        }
        return last;
    }
}
