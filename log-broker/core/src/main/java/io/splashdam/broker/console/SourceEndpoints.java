package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpGuard;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Passes each request below {@code /sources/} to the source that its path names. Thread-safe. */
final class SourceEndpoints {
    private final List<SourceEndpoint> sources = new CopyOnWriteArrayList<>();

    /** Adds a source, and returns an action that removes it. */
    Runnable add(SourceEndpoint source) {
        sources.add(source);
        return () -> sources.remove(source);
    }

    /** Returns the source of a path, which may have a query, or null. */
    @Nullable
    SourceEndpoint at(String path) {
        String withoutQuery = path.split("\\?", 2)[0];
        return sources.stream()
                .filter(source -> withoutQuery.equals(Request.SOURCES + source.name()))
                .findFirst()
                .orElse(null);
    }

    void accept(Request request, HttpGuard guard, Consumer<Page> respond) {
        String name = request.uri().getRawPath().substring(Request.SOURCES.length());
        List<SourceEndpoint> named =
                sources.stream().filter(source -> source.name().equals(name)).toList();
        if (request.body() == null) {
            respond.accept(Page.error(Page.METHOD_NOT_ALLOWED, "A source accepts only POST; send JSON with curl -d"));
        } else if (named.isEmpty()) {
            respond.accept(missing(name));
        } else if (named.size() > 1) {
            respond.accept(Page.error(
                    Page.CONFLICT,
                    "Several pipelines on this port have a source " + name
                            + "; give each pipeline its own port with the key http"));
        } else {
            pass(request, named.get(0), guard, respond);
        }
    }

    private static void pass(Request request, SourceEndpoint source, HttpGuard guard, Consumer<Page> respond) {
        HttpGuard.Refusal foreign = source.hasSecret() ? null : guard.checkSite(request.headers(), false);
        if (foreign != null) {
            respond.accept(Page.error(foreign.status(), foreign.message() + "."));
        } else {
            source.accept(request, respond);
        }
    }

    /** The port can be open before the pipeline starts and after it stops. A sender would not repeat a request after a 403 or 404. */
    private Page missing(String name) {
        if (sources.isEmpty()) {
            return Page.error(
                            Page.UNAVAILABLE,
                            "No source of the type http is running here; try again when its pipeline has started")
                    .withRetryAfter(1);
        }
        return Page.error(Page.NOT_FOUND, "There is no source " + name + " of the type http; check its name");
    }
}
