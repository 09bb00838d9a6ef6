package io.splashdam.streams.http;


import io.splashdam.state.StorePage;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.engine.app.AppQueries;
import io.splashdam.streams.engine.app.AskedStore;
import io.splashdam.streams.engine.app.Lifecycle;
import io.splashdam.streams.engine.app.StoreOwner;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.picture.TopologyPicture;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Processes the requests of {@link StateServer}. Thread-safe. */
final class RequestRouter {
    static final int DEFAULT_ROWS = 100;
    static final int MAX_ROWS = 10_000;

    private static final List<String> ADDRESSES = List.of("/", "/topology", "/stores/STORE", "/stores/STORE/KEY");

    private final KafkaStreams streams;
    private final Lifecycle app;
    private final String scheme;

    RequestRouter(KafkaStreams streams, String scheme) {
        this.scheme = scheme;
        this.streams = streams;
        this.app = streams.internals();
    }

    /**
     * Returns the response to a GET request.
     *
     * @throws QueryFailure if the request is invalid or cannot be processed at present
     */
    QueryResponse get(URI address) {
        String[] path = address.getRawPath().substring(1).split("/", -1);
        String query = address.getRawQuery();
        if (path.length == 1 && path[0].isEmpty()) {
            return QueryResponse.json(QueryResponse.OK, application());
        }
        if (path.length == 1 && path[0].equals("topology")) {
            return topology(new Parameters(query, Set.of("format")));
        }
        if (path.length == 2 && path[0].equals("stores")) {
            return rows(decoded(path[1]), query);
        }
        if (path.length == 3 && path[0].equals("stores")) {
            return key(decoded(path[1]), decoded(path[2]), address);
        }
        throw new QueryFailure(
                QueryResponse.NOT_FOUND,
                "There is no resource at " + address.getRawPath() + ". Expected one of " + ADDRESSES);
    }

    private static String decoded(String segment) {
        return URLDecoder.decode(segment.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private Map<String, Object> application() {
        Map<String, Object> content = new LinkedHashMap<>();
        content.put("application.id", app.context().settings().applicationId());
        content.put("state", app.state().toString());
        content.put("stores", new TreeSet<>(app.topology().storeNames()));
        content.put("droppedRecords", streams.droppedRecords());
        return content;
    }

    private QueryResponse topology(Parameters parameters) {
        String format = parameters.text("format");
        return switch (format == null ? "svg" : format) {
            case "svg" ->
                QueryResponse.text(
                        "image/svg+xml", TopologyPicture.of(app.topology()).toSvg());
            case "mermaid" ->
                QueryResponse.text(
                        "text/plain", TopologyPicture.of(app.topology()).toMermaid());
            case "text" ->
                QueryResponse.text("text/plain", app.topology().describe().toString());
            default ->
                throw new QueryFailure(
                        QueryResponse.BAD_REQUEST, "format=" + format + ": expected svg, mermaid or text");
        };
    }

    private AskedStore store(String name) {
        if (!app.topology().storeNames().contains(name)) {
            throw new QueryFailure(
                    QueryResponse.NOT_FOUND,
                    "There is no store " + name + ". The stores are "
                            + new TreeSet<>(app.topology().storeNames()));
        }
        if (!app.state().isRunningOrRebalancing()) {
            throw new QueryFailure(
                    QueryResponse.UNAVAILABLE,
                    "The application is in the state " + app.state()
                            + ". Its stores can be queried only while it is running");
        }
        return new AppQueries(app).asked(name);
    }

    private QueryResponse rows(String name, @Nullable String query) {
        Parameters parameters = new Parameters(query, Set.of("from", "to", "fromTime", "toTime", "limit", "next"));
        AskedStore store = store(name);
        String from = parameters.text("from");
        String to = parameters.text("to");
        StorePage.Query wanted = new StorePage.Query(
                from == null ? null : Keys.bytes(store.key(), from),
                to == null ? null : Keys.bytes(store.key(), to),
                parameters.timeMs("fromTime", 0),
                parameters.timeMs("toTime", Long.MAX_VALUE));
        return response(
                store,
                Rows.read(store, wanted, parameters.text("next"), parameters.number("limit", DEFAULT_ROWS, MAX_ROWS)));
    }

    private QueryResponse key(String name, String text, URI address) {
        Parameters parameters = new Parameters(address.getRawQuery(), Set.of("fromTime", "toTime", "limit"));
        AskedStore store = store(name);
        byte[] key = Keys.bytes(store.key(), text);
        StorePage.Query query = new StorePage.Query(
                key, key, parameters.timeMs("fromTime", 0), parameters.timeMs("toTime", Long.MAX_VALUE));
        int partition =
                PartitionHash.partition(key, 0, key.length, store.owner().partitions());
        if (!store.owner().has(partition)) {
            return redirect(store, partition, address);
        }
        Rows found = Rows.ofKey(store, partition, query, parameters.number("limit", DEFAULT_ROWS, MAX_ROWS));
        if (found.rows().isEmpty()) {
            throw new QueryFailure(QueryResponse.NOT_FOUND, "Store " + name + " does not contain the key " + text);
        }
        // Windows and sessions have an end. A key can have several of them.
        boolean isOne = !found.rows().get(0).containsKey("end");
        return isOne ? QueryResponse.json(QueryResponse.OK, found.rows().get(0)) : response(store, found);
    }

    private QueryResponse redirect(AskedStore store, int partition, URI address) {
        String server = store.owner().server(partition);
        if (server == null) {
            throw new QueryFailure(
                    QueryResponse.UNAVAILABLE,
                    "Partition " + partition + " of store " + store.name()
                            + " is in another instance, whose address is unknown. Try again later,"
                            + " or set application.server for each instance");
        }
        return QueryResponse.redirect(scheme + "://" + server + address);
    }

    /** Returns the addresses of the instances that have the other partitions of the store. */
    private static Set<String> others(StoreOwner owner) {
        return IntStream.range(0, owner.partitions())
                .filter(partition -> !owner.has(partition))
                .mapToObj(owner::server)
                .filter(Objects::nonNull)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static QueryResponse response(AskedStore store, Rows found) {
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
        return QueryResponse.json(QueryResponse.OK, content);
    }
}
