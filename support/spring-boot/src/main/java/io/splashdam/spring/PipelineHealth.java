package io.splashdam.spring;

import io.splashdam.broker.console.PauseReport;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.SiteHealth;
import io.splashdam.pipeline.internal.plugin.Secrets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/** Shows in Actuator what the pipeline's own {@code /health} shows. Thread-safe. */
record PipelineHealth(Site site, PipelineLifecycle lifecycle, Secrets secrets) implements HealthIndicator {
    /** Has the HTTP status 200, because neither a restart nor another instance would get past the record. */
    static final Status PAUSED = new Status("PAUSED");

    @Override
    public Health health() {
        if (lifecycle.failure() instanceof Throwable failure) {
            return Health.down()
                    .withDetail("reason", secrets.hide(String.valueOf(failure.getMessage())))
                    .build();
        }
        SiteHealth parts = SiteHealth.of(site);
        Health.Builder health = Health.status(status(parts));
        if (parts.broker() != null) {
            health.withDetail("broker", describe(parts.broker()));
        }
        parts.sections().forEach((section, byName) -> {
            Map<String, Object> described = new LinkedHashMap<>();
            byName.forEach((name, part) -> described.put(name, describe(part)));
            health.withDetail(section, described);
        });
        if (!parts.pauses().isEmpty()) {
            health.withDetail(
                    "paused", parts.pauses().stream().map(this::describe).toList());
        }
        return health.build();
    }

    private Status status(SiteHealth parts) {
        if (parts.isFailed()) {
            return Status.DOWN;
        }
        if (!parts.pauses().isEmpty()) {
            return PAUSED;
        }
        return lifecycle.isRunning() && !parts.sections().isEmpty() && parts.isReady()
                ? Status.UP
                : Status.OUT_OF_SERVICE;
    }

    private Map<String, Object> describe(io.splashdam.broker.console.Health part) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("state", part.state());
        fields.putAll(new TreeMap<>(part.numbers()));
        if (!part.problems().isEmpty()) {
            fields.put("reason", secrets.hide(String.join("; ", part.problems())));
        }
        return fields;
    }

    private Map<String, Object> describe(PauseReport pause) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("part", pause.part());
        fields.put("process", pause.process());
        fields.put("reason", secrets.hide(pause.cause()));
        return fields;
    }
}
