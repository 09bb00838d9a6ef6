package io.splashdam.console.paused;

import io.splashdam.broker.console.PauseControl;
import io.splashdam.broker.console.PauseReport;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Serves the routes for paused parts. They require READ on the pipeline's group, like a reset of its offsets. Thread-safe. */
public record PausedApi(Site site) {
    record Paused(List<PauseReport> parts) {}

    /** @param skip the record that the user has seen, so that no later one is skipped; null only tries again */
    record Resume(String pipeline, String part, @Nullable String skip) {}

    public void addTo(Routes routes) {
        routes.get("paused", this::list);
        routes.change("paused/resume", this::resume);
    }

    private Paused list(Call call) {
        return new Paused(site.pauseControls().stream()
                .flatMap(control -> control.pauses().stream())
                .filter(pause -> call.user().allows(Permission.ofApplication(pause.pipeline())))
                .toList());
    }

    private Resume resume(Call call) {
        Resume request = call.body(Resume.class);
        call.user().require(Permission.ofApplication(request.pipeline()));
        boolean isDone = site.pauseControls().stream()
                .filter(control -> control.pauses().stream()
                        .anyMatch(pause -> pause.pipeline().equals(request.pipeline())))
                .anyMatch(control -> resume(control, request));
        if (!isDone) {
            throw Refusal.conflict(
                    request.part() + " is not paused" + (request.skip() == null ? "." : " at this record."));
        }
        call.user()
                .audit(EventLine.of("part.resumed")
                        .with("pipeline", request.pipeline())
                        .with("part", request.part())
                        .with("skipped", Objects.requireNonNullElse(request.skip(), "")));
        return request;
    }

    private static boolean resume(PauseControl control, Resume request) {
        String record = request.skip();
        try {
            return record == null ? control.resume(request.part()) : control.skip(request.part(), record);
        } catch (RuntimeException e) {
            throw Refusal.unavailable("The decision could not be stored: " + e.getMessage());
        }
    }
}
