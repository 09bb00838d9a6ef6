package io.splashdam.console.streams;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.console.ApplicationPages;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.console.Site;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Json;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.report.NodeCalls;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.watch.Subject;
import java.net.InetAddress;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads the stores of an application that is embedded in a node, through its own pages. Thread-safe. */
public final class Stores {
    private static final int ROWS = 50;
    private static final int MAX_VALUE_CHARS = 2_000;

    /** Matches a key in the form that searches for messages, such as {@code key = "ann"}. */
    private static final Pattern FILTER = Pattern.compile("key\\s*=\\s*([\"'])(.+)\\1");

    private final Site site;
    private final NodeCalls.Remote<Query, Rows> rows;

    record Query(String application, String store, String key, String next) {}

    /** @param rows each field as JSON text, so that a browser does not round its numbers */
    record Rows(List<Map<String, String>> rows, String next) {}

    /** Also makes this node respond to the others. */
    public Stores(Site site, NodeCalls calls) {
        this.site = site;
        rows = calls.define("store", Query.class, Rows.class, this::readHere);
    }

    static List<Integer> nodesOf(ApplicationState application) {
        return application.instances().stream()
                .filter(each -> !each.report().state().equals("STANDBY"))
                .map(ApplicationState.Instance::node)
                .distinct()
                .sorted()
                .toList();
    }

    Rows read(Call call, ApplicationState application) {
        requireReader(call, application.id());
        Query query = new Query(application.id(), call.path("store"), keyOf(call.text("key")), call.text("next"));
        long wanted = call.number("node", -1, Integer.MAX_VALUE);
        Refusal refusal = Refusal.unavailable("No instance of the application has this store at present.");
        for (int node : nodesOf(application)) {
            try {
                if (wanted < 0 || wanted == node || !query.key().isEmpty()) {
                    return rows.on(node, query);
                }
            } catch (Refusal elsewhere) {
                if (elsewhere.status() < Page.SERVER_ERROR) {
                    throw elsewhere;
                }
                refusal = elsewhere;
            }
        }
        throw refusal;
    }

    private static String keyOf(String entered) {
        Matcher filter = FILTER.matcher(entered);
        return filter.matches() ? filter.group(2) : entered;
    }

    /** Returns true if the user may see data of an application, by the rules for its stores. */
    boolean isReader(Call call, String application) {
        try {
            requireReader(call, application);
            return true;
        } catch (Refusal refused) {
            return false;
        }
    }

    /** Applies the rules of the pages of the application, which in a process without a broker are the only ones. */
    void requireReader(Call call, String application) {
        if (call.user().isReadOnly() && !site.monitors().isSecured()) {
            throw Refusal.forbidden(
                    "Without logins, the console shows stores and the records of steps only on its own machine.");
        }
        Request request = call.request();
        pages(application)
                .map(pages -> HttpGuard.checkLogin(
                        pages.readers(),
                        "READ on the group " + application,
                        request.headers(),
                        request.peer(),
                        request.isTls()))
                .ifPresent(refusal -> {
                    throw new Refusal(refusal.status(), refusal.message() + ".");
                });
    }

    private Optional<ApplicationPages> pages(String application) {
        return site.applications().stream()
                .filter(each -> each.name().equals(application))
                .findFirst();
    }

    private Rows readHere(Query query) {
        ApplicationPages pages = pages(query.application())
                .orElseThrow(() -> Refusal.unavailable(
                        "The store is in another process; open the console of that process, or the changelog."));
        boolean isRange = query.key().isEmpty();
        URI uri = URI.create("/?limit=" + ROWS
                + (isRange && !query.next().isEmpty() ? "&next=" + Subject.encode(query.next()) : ""));
        Page page = pages.page(
                isRange ? List.of("stores", query.store()) : List.of("stores", query.store(), query.key()),
                new Request(uri, header -> null, InetAddress.getLoopbackAddress(), false, null));
        if (page.location() != null) {
            throw Refusal.unavailable("These rows are in the instance at "
                    + URI.create(page.location()).getAuthority() + ".");
        }
        JsonNode json = Json.read(page.body(), JsonNode.class);
        if (page.status() != Page.OK) {
            throw new Refusal(page.status(), json.path("error").asString("") + ".");
        }
        return new Rows(
                (json.has("rows") ? json.get("rows").valueStream() : Stream.of(json))
                        .map(Stores::row)
                        .toList(),
                json.path("next").asString(""));
    }

    private static Map<String, String> row(JsonNode row) {
        Map<String, String> fields = new LinkedHashMap<>();
        row.forEachEntry((name, value) -> {
            String text = value.isString() ? value.asString() : value.toString();
            fields.put(name, text.length() > MAX_VALUE_CHARS ? text.substring(0, MAX_VALUE_CHARS) + "…" : text);
        });
        return fields;
    }
}
