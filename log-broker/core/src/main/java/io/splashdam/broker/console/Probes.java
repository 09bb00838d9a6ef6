package io.splashdam.broker.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates {@code /health} and {@code /ready} from one look at the broker and the components of a site. */
final class Probes {
    private final @Nullable Health broker;
    private final List<Health> all = new ArrayList<>();
    private final Map<String, List<JsonObject>> sections = new LinkedHashMap<>();
    private final List<PauseReport> pauses;
    private final boolean showsDetails;

    /** @param showsDetails false to leave out names and reasons, which can contain paths, topics and data */
    Probes(Site site, boolean showsDetails) {
        this.showsDetails = showsDetails;
        this.broker = site.brokerHealth();
        if (broker != null) {
            all.add(broker);
        }
        site.pipelines().forEach((id, condition) -> {
            Health health = condition.get();
            if (!health.problems().isEmpty()) {
                add("pipelines", id, health);
            }
        });
        site.applications().forEach(application -> add("applications", application.name(), application.health()));
        site.connectors().forEach(connector -> add("connectors", connector.name(), connector.health()));
        this.pauses = site.pauseControls().stream()
                .flatMap(control -> control.pauses().stream())
                .toList();
        if (!pauses.isEmpty()) {
            sections.put("paused", pauses.stream().map(Probes::describe).toList());
        }
    }

    private static JsonObject describe(PauseReport pause) {
        return new JsonObject()
                .with("pipeline", pause.pipeline())
                .with("part", pause.part())
                .with("process", pause.process())
                .with("reason", pause.cause());
    }

    private void add(String section, String name, Health health) {
        all.add(health);
        JsonObject json = new JsonObject().with("name", name).with("state", health.state());
        new TreeMap<>(health.numbers()).forEach(json::with);
        addReason(json, health);
        sections.computeIfAbsent(section, any -> new ArrayList<>()).add(json);
    }

    /** Liveness: returns status 503 only if a restart would help. Other problems are reported with status 200. */
    Page health() {
        boolean isHealthy = all.stream().noneMatch(Health::isFailed);
        String alive = pauses.isEmpty() ? "ok" : "paused";
        return page(isHealthy, new JsonObject().with("status", isHealthy ? alive : "failed"));
    }

    /** Readiness: returns status 503 while not all requests can be served. */
    Page ready() {
        boolean isReady = !all.isEmpty() && all.stream().allMatch(Health::isReady);
        return page(isReady, new JsonObject().with("ready", isReady));
    }

    private Page page(boolean isOk, JsonObject json) {
        if (broker != null) {
            addReason(json.with("phase", broker.state()), broker);
        }
        if (showsDetails) {
            sections.forEach(json::with);
        }
        return Page.json(isOk ? Page.OK : Page.UNAVAILABLE, json);
    }

    private void addReason(JsonObject json, Health health) {
        if (showsDetails && !health.problems().isEmpty()) {
            json.with("reason", String.join("; ", health.problems()));
        }
    }
}
