package io.splashdam.console.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.local.LocalException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Passes each request below {@code /api/} to its handler. A pattern is a path such as {@code topics/{topic}}. A handler
 * returns a record, which becomes JSON, or a {@link Page}. Thread-safe once all routes are added.
 */
public final class Routes {
    private final List<Route> routes = new ArrayList<>();
    private final Runnable afterChange;

    private record Route(String method, List<String> pattern, boolean isChange, Function<Call, Object> handler) {
        boolean matches(List<String> path) {
            boolean isMatch = path.size() == pattern.size();
            for (int i = 0; isMatch && i < path.size(); i++) {
                isMatch = pattern.get(i).startsWith("{") || pattern.get(i).equals(path.get(i));
            }
            return isMatch;
        }

        @Override
        public String toString() {
            return method + " " + Request.API + String.join("/", pattern);
        }
    }

    /** Creates the route {@code /api/}, which lists the others. */
    public Routes(Runnable afterChange) {
        this.afterChange = afterChange;
        get("", call -> Map.of("routes", routes.stream().map(Route::toString).toList()));
    }

    /** Adds a route for GET. */
    public void get(String pattern, Function<Call, Object> handler) {
        add("GET", pattern, false, handler);
    }

    /** Adds a route for POST that changes nothing. */
    public void query(String pattern, Function<Call, Object> handler) {
        add("POST", pattern, false, handler);
    }

    /** Adds a route for POST that a read-only user may not use. */
    public void change(String pattern, Function<Call, Object> handler) {
        add("POST", pattern, true, handler);
    }

    private void add(String method, String pattern, boolean isChange, Function<Call, Object> handler) {
        routes.add(new Route(method, List.of(pattern.split("/", -1)), isChange, handler));
    }

    /** Returns the response, or throws a {@link Refusal}. */
    public Page respond(Request request, User user) {
        List<String> whole = request.path();
        List<String> path = whole.subList(1, whole.size());
        Route route = find(request.body() == null ? "GET" : "POST", path);
        if (route.isChange() && user.isReadOnly()) {
            throw Refusal.forbidden(
                    "Without a login, the console is read-only; open it at 127.0.0.1, or secure the broker.");
        }
        try {
            Object result = route.handler().apply(new Call(request, user, route.pattern(), path));
            if (route.isChange()) {
                afterChange.run();
            }
            return result instanceof Page page ? page : Json.page(result);
        } catch (LocalException e) {
            throw Refusal.unavailable(String.valueOf(e.getMessage()));
        }
    }

    private Route find(String method, List<String> path) {
        for (Route route : routes) {
            if (route.method().equals(method) && route.matches(path)) {
                return route;
            }
        }
        throw Refusal.notFound(
                "There is no route " + method + " " + Request.API + String.join("/", path) + "; GET /api/ lists them.");
    }
}
