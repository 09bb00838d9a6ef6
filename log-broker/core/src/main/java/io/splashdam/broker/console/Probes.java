package io.splashdam.broker.console;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Creates {@code /health} and {@code /ready} from one look at the broker and the components of a site. */
final class Probes {
    private final SiteHealth site;
    private final Map<String, List<JsonObject>> sections = new LinkedHashMap<>();
    private final boolean showsDetails;

    /** @param showsDetails false to leave out names and reasons, which can contain paths, topics and data */
    Probes(Site shown, boolean showsDetails) {
        this.showsDetails = showsDetails;
        this.site = SiteHealth.of(shown);
        site.sections().forEach((section, byName) -> byName.forEach((name, health) -> add(section, name, health)));
        if (!site.pauses().isEmpty()) {
            sections.put("paused", site.pauses().stream().map(Probes::describe).toList());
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
        JsonObject json = new JsonObject().with("name", name).with("state", health.state());
        new TreeMap<>(health.numbers()).forEach(json::with);
        addReason(json, health);
        sections.computeIfAbsent(section, any -> new ArrayList<>()).add(json);
    }

    /** Liveness: returns status 503 only if a restart would help. Other problems are reported with status 200. */
    Page health() {
        boolean isHealthy = !site.isFailed();
        String alive = site.pauses().isEmpty() ? "ok" : "paused";
        return page(isHealthy, new JsonObject().with("status", isHealthy ? alive : "failed"));
    }

    /** Readiness: returns status 503 while not all requests can be served. */
    Page ready() {
        boolean isReady = site.isReady();
        return page(isReady, new JsonObject().with("ready", isReady));
    }

    private Page page(boolean isOk, JsonObject json) {
        if (site.broker() instanceof Health broker) {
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
