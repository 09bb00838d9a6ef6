package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.state.store.StorePage;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.query.AppQueries;
import io.splashdam.streams.engine.query.AskedStore;
import io.splashdam.streams.engine.query.StoreOwner;
import io.splashdam.streams.engine.query.StoredEntries;
import io.splashdam.streams.picture.TopologyPicture;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates the pages of an application: its description, topology and stores. Thread-safe. */
final class RequestRouter {
    static final int DEFAULT_ROWS = 100;
    static final int MAX_ROWS = 10_000;

    private static final List<String> ADDRESSES = List.of("/", "/topology", "/stores/STORE", "/stores/STORE/KEY");

    private final Lifecycle app;

    RequestRouter(Lifecycle app) {
        this.app = app;
    }

    /**
     * Returns the response to a GET request.
     *
     * @throws QueryFailure if the request is invalid or cannot be processed at present
     */
    Page get(List<String> path, Request request) {
        if (path.isEmpty() || path.equals(List.of(""))) {
            return ResponseJson.page(application());
        }
        if (path.equals(List.of("topology"))) {
            return topology(new Parameters(request.uri().getRawQuery(), Set.of("format")));
        }
        if (path.get(0).equals("stores") && (path.size() == 2 || path.size() == 3)) {
            AskedStore store = store(path.get(1));
            if (path.size() == 2 && String.valueOf(request.uri().getRawQuery()).startsWith("stored=")) {
                return stored(store, request);
            }
            String active = app.started().activeServer();
            if (active != null && !isGlobal(store)) {
                return redirectFromStandby(active, request);
            }
            return path.size() == 2 ? rows(store, request) : KeySearch.respond(store, path.get(2), request);
        }
        throw new QueryFailure(
                Page.NOT_FOUND,
                "There is no resource at " + request.uri().getRawPath() + ". Expected one of " + ADDRESSES);
    }

    /** Every instance has the global stores. */
    private boolean isGlobal(AskedStore store) {
        return app.topology().globals().stream()
                .flatMap(subTopology -> subTopology.stores().stream())
                .anyMatch(spec -> spec.name().equals(store.name()));
    }

    private static Page redirectFromStandby(String active, Request request) {
        if (active.isEmpty()) {
            throw new QueryFailure(
                    Page.UNAVAILABLE,
                    "This instance is a standby, and the address of the active one is unknown. Try again later,"
                            + " or set application.server for each instance");
        }
        return Page.redirect(request.on(active));
    }

    private Map<String, Object> application() {
        Map<String, Object> content = new LinkedHashMap<>();
        content.put("application.id", app.context().settings().applicationId());
        content.put("state", app.state().toString());
        content.put("stores", new TreeSet<>(app.topology().storeNames()));
        content.put("droppedRecords", app.context().metrics().drops().all());
        content.put("problems", ShownApplication.problems(app));
        return content;
    }

    private Page topology(Parameters parameters) {
        String format = parameters.text("format");
        return switch (format == null ? "svg" : format) {
            case "svg" ->
                Page.of("image/svg+xml", TopologyPicture.of(app.topology()).toSvg());
            case "mermaid" ->
                Page.of("text/plain", TopologyPicture.of(app.topology()).toMermaid());
            case "text" -> Page.of("text/plain", app.topology().describe().toString());
            default -> throw new QueryFailure(Page.BAD_REQUEST, "format=" + format + ": expected svg, mermaid or text");
        };
    }

    private AskedStore store(String name) {
        if (!app.topology().storeNames().contains(name)) {
            throw new QueryFailure(
                    Page.NOT_FOUND,
                    "There is no store " + name + ". The stores are "
                            + new TreeSet<>(app.topology().storeNames()));
        }
        if (app.topology()
                .storeSpec(name)
                .filter(spec -> app.topology().storeSerdes(name).isBuffer(spec.shape()))
                .isPresent()) {
            throw new QueryFailure(
                    Page.BAD_REQUEST,
                    "The store " + name
                            + " holds records that wait to be forwarded, in an internal format that cannot be queried");
        }
        if (!app.state().isRunningOrRebalancing()) {
            throw new QueryFailure(
                    Page.UNAVAILABLE,
                    "The application is in the state " + app.state()
                            + ". Its stores can be queried only while it is running");
        }
        return new AppQueries(app).asked(name);
    }

    private Page rows(AskedStore store, Request request) {
        Parameters parameters = new Parameters(
                request.uri().getRawQuery(), Set.of("from", "to", "fromTime", "toTime", "limit", "next"));
        if (IntStream.range(0, store.owner().partitions()).noneMatch(store.owner()::has)) {
            return Page.redirect(addressOn(store, 0, request));
        }
        String from = parameters.text("from");
        String to = parameters.text("to");
        StorePage.Query wanted = new StorePage.Query(
                from == null ? null : Keys.bytes(store, from),
                to == null ? null : Keys.upTo(store, Keys.bytes(store, to)),
                parameters.timeMs("fromTime", 0),
                parameters.timeMs("toTime", Long.MAX_VALUE));
        return response(
                store,
                Rows.read(store, wanted, parameters.text("next"), parameters.number("limit", DEFAULT_ROWS, MAX_ROWS)));
    }

    /** Answers the query of another instance's Java code. */
    private static Page stored(AskedStore store, Request request) {
        Parameters parameters = new Parameters(request.uri().getRawQuery(), Set.of("stored", "partitions", "next"));
        List<Integer> partitions =
                parameters.partitions("partitions", store.owner().partitions());
        byte[] key = Objects.requireNonNull(parameters.bytes("stored"));
        return Page.of(
                "text/plain",
                StoredEntries.read(store, key, partitions, parameters.bytes("next"))
                        .toText());
    }

    /** Returns the address of the same page on the instance that has a partition. */
    static String addressOn(AskedStore store, int partition, Request request) {
        String server = store.owner().server(partition);
        if (server == null || server.isEmpty()) {
            throw new QueryFailure(
                    Page.UNAVAILABLE,
                    "Partition " + partition + " of store " + store.name()
                            + " is being restored, or is in an instance whose address is unknown. Try again later,"
                            + " or set application.server for each instance");
        }
        return request.on(server);
    }

    /** Returns the addresses of the instances that have the other partitions of the store. */
    private static Set<String> others(StoreOwner owner) {
        return IntStream.range(0, owner.partitions())
                .filter(partition -> !owner.has(partition))
                .mapToObj(owner::server)
                .filter(server -> server != null && !server.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    static Page response(AskedStore store, Rows found) {
        Map<String, Object> content = new LinkedHashMap<>();
        content.put("store", store.name());
        content.put("rows", found.rows());
        if (found.next() != null) {
            content.put("next", found.next());
        }
        Set<String> others = others(store.owner());
        if (!others.isEmpty()) {
            content.put("others", others);
        }
        return ResponseJson.page(content);
    }
}
