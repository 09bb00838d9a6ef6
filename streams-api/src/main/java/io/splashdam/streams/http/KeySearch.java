package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.state.store.StorePage;
import io.splashdam.streams.engine.query.AskedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Answers the request for one key. If this instance does not have the key, the client is redirected to the next instance, with the
 * partitions that have been searched. The last instance responds with status 404.
 */
final class KeySearch {
    private static final String SEARCHED = "searched";

    private KeySearch() {}

    static Page respond(AskedStore store, String text, Request request) {
        Parameters parameters =
                new Parameters(request.uri().getRawQuery(), Set.of("fromTime", "toTime", "limit", SEARCHED));
        byte[] key = Keys.bytes(store, text);
        StorePage.Query query = new StorePage.Query(
                key,
                Keys.upTo(store, key),
                parameters.timeMs("fromTime", 0),
                parameters.timeMs("toTime", Long.MAX_VALUE));
        Set<Integer> searched =
                new TreeSet<>(parameters.partitions(SEARCHED, store.owner().partitions()));
        List<Integer> elsewhere = new ArrayList<>();
        for (int partition : store.partitionsOf(key)) {
            if (!store.isLocal(partition)) {
                elsewhere.add(partition);
                continue;
            }
            Rows found = Rows.ofKey(
                    store,
                    partition,
                    query,
                    parameters.number("limit", RequestRouter.DEFAULT_ROWS, RequestRouter.MAX_ROWS));
            if (!found.rows().isEmpty()) {
                // Windows and sessions have an end. A key can have several of them.
                boolean isOne = !found.rows().get(0).containsKey("end") && !Keys.haveWindows(store);
                return isOne ? ResponseJson.page(found.rows().get(0)) : RequestRouter.response(store, found);
            }
            searched.add(partition);
        }
        elsewhere.removeAll(searched);
        Optional<Integer> next = elsewhere.stream()
                .filter(each -> each == store.usualPartition(key)
                        || !"".equals(store.owner().server(each)))
                .findFirst();
        if (next.isPresent()) {
            return Page.redirect(withSearched(RequestRouter.addressOn(store, next.get(), request), searched));
        }
        String scope = elsewhere.isEmpty()
                ? ""
                : " in the instances whose addresses are known. Set application.server for each instance";
        throw new QueryFailure(Page.NOT_FOUND, "Store " + store.name() + " does not contain the key " + text + scope);
    }

    private static String withSearched(String address, Set<Integer> searched) {
        String rest = address.replaceFirst("[?&]" + SEARCHED + "=[0-9,]*$", "");
        return searched.isEmpty()
                ? rest
                : rest + (rest.contains("?") ? "&" : "?") + SEARCHED + "="
                        + searched.stream().map(String::valueOf).collect(Collectors.joining(","));
    }
}
