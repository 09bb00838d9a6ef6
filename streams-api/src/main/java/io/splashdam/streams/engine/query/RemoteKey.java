package io.splashdam.streams.engine.query;

import io.splashdam.http.HttpSender;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.state.store.RawStore;
import io.splashdam.state.store.StateStores;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.errors.InvalidStateStoreException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the partitions of another instance in the query for one key. It copies the entries of that key over HTTP, and runs the
 * query on the copy. Owned by the thread of the query.
 */
final class RemoteKey implements SharedStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final long CACHE_BYTES = 64 << 20;
    private static final int UNAVAILABLE = 503;

    private final Peers peers;
    private final StoreSpec spec;
    private final byte[] key;
    private final @Nullable String server;
    private final List<Integer> partitions;
    private final boolean isRequired;
    private @Nullable RawStore copy;

    /** The client has a thread, so it is created for the first request. */
    private static final class Client {
        static final HttpSender INSTANCE = new HttpSender(null);
    }

    /**
     * @param server empty if the instance has no address, and null if no instance has the partitions at present
     * @param isRequired false to leave the instance out if it never answers others, because the key is not expected there
     */
    RemoteKey(
            Peers peers,
            StoreSpec spec,
            byte[] key,
            @Nullable String server,
            List<Integer> partitions,
            boolean isRequired) {
        this.peers = peers;
        this.spec = spec;
        this.key = key;
        this.server = server;
        this.partitions = partitions;
        this.isRequired = isRequired;
    }

    @Override
    public <R> R read(Function<RawStore, R> query) {
        if (copy == null) {
            copy = fetch();
        }
        return query.apply(copy);
    }

    private RawStore fetch() {
        // The other instance has left out what has expired.
        StoreShape shape = spec.expiry() == null ? spec.shape() : StoreShape.KEY_VALUE;
        var plain = new StoreSpec(spec.name(), spec.layout(), false, shape);
        RawStore store = new StateStores(List.of(plain), new MemoryBackend(1), CACHE_BYTES)
                .all()
                .getFirst();
        StoredEntries page = request(partitions, null);
        while (page != null) {
            page.entries().forEach(entry -> store.put(entry.getKey(), entry.getValue()));
            page = page.next() == null ? null : request(List.of(page.partition()), page.next());
        }
        return store;
    }

    /** Returns null if the instance is left out. */
    private @Nullable StoredEntries request(List<Integer> searched, byte @Nullable [] next) {
        if (server == null) {
            throw failure("it is being restored or moved; repeat the query");
        }
        if (server.isEmpty()) {
            return leaveOut(
                    "it belongs to an instance without an address; start all instances with --http or a StateServer");
        }
        HttpResponse<String> response = send(peers.request(server, page(searched, next)));
        if (response.statusCode() == UNAVAILABLE) {
            throw failure("its instance at " + server + " is not ready; repeat the query");
        }
        StoredEntries page = StoredEntries.parse(response.body());
        return page != null
                ? page
                : leaveOut("its instance at " + server + " answers with status " + response.statusCode()
                        + "; query that instance, or set state.server.peer.user and its password");
    }

    private String page(List<Integer> searched, byte @Nullable [] next) {
        return "/stores/" + spec.name() + "?stored="
                + StoredEntries.encode(key)
                + "&partitions=" + searched.stream().map(String::valueOf).collect(Collectors.joining(","))
                + (next == null ? "" : "&next=" + StoredEntries.encode(next));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return Client.INSTANCE.send(request, TIMEOUT, HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw failure("its instance at " + server + " does not respond (" + e + "); repeat the query");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure("the wait for its instance at " + server + " was interrupted");
        }
    }

    private @Nullable StoredEntries leaveOut(String reason) {
        if (isRequired) {
            throw failure(reason);
        }
        return null;
    }

    private InvalidStateStoreException failure(String reason) {
        return new InvalidStateStoreException("Partition " + partitions.getFirst() + " of store " + spec.name()
                + " is not active on this node: " + reason);
    }
}
