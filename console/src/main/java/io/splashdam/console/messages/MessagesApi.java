package io.splashdam.console.messages;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.console.filter.Format;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.read.Readers;
import io.splashdam.console.schemas.Decoder;
import io.splashdam.console.schemas.Schemas;
import io.splashdam.console.search.Progress;
import io.splashdam.console.search.Search;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.watch.Monitor;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Serves the routes that read messages. Thread-safe. */
public final class MessagesApi {
    private static final long SLICE_MS = 250;

    private final Readers readers;
    private final Monitor monitor;
    private final Schemas schemas;

    record Found(
            List<Rows.Row> messages,
            @Nullable List<String> columns,
            Progress progress,
            @Nullable String after) {}

    /** {@code behind} counts the offsets from the committed one up to and including the message. */
    record Reader(String group, String type, long behind) {}

    record Detail(Message message, List<Reader> groups) {}

    public MessagesApi(Readers readers, Monitor monitor, Schemas schemas) {
        this.readers = readers;
        this.monitor = monitor;
        this.schemas = schemas;
    }

    public void addTo(Routes routes) {
        routes.query("topics/{topic}/search", this::search);
        addDetailTo(routes);
    }

    /** Adds only the route for a single message. */
    public void addDetailTo(Routes routes) {
        routes.get("topics/{topic}/message", this::detail);
    }

    private Found search(Call call) {
        TopicImage topic = readers.topic(call.user(), AclOperation.READ, call.path("topic"));
        SearchRequest request = call.body(SearchRequest.class);
        request.check(topic);
        return readers.with(
                call.user(),
                topic,
                reader -> SearchRequest.orRefuse(() -> {
                    BooleanSupplier hasTime = Readers.timer(SLICE_MS);
                    var rows = new Rows(request, request.decoder(schemas, topic));
                    var search = new Search(topic, reader, request.query(request.decoder(schemas, topic)));
                    String after = select(search, topic, request).orElse(null);
                    List<Search.Match> matches = request.positions() != null
                            ? request.positions()
                            : search.run(
                                    request.maxMatches(),
                                    () -> hasTime.getAsBoolean() && call.user().charge(QuotaType.FETCH, 0));
                    return new Found(
                            rows.read(reader, matches, search::report), rows.columns(), search.progress(), after);
                }));
    }

    /** Returns the position of a live tail. */
    private static Optional<String> select(Search search, TopicImage topic, SearchRequest request) {
        if (request.cursor() != null) {
            search.resume(request.cursor());
        } else if (request.after() != null) {
            return Optional.of(search.follow(request.partitionsOf(topic), request.after()));
        } else if (request.positions() == null) {
            search.begin(request.partitionsOf(topic));
        }
        return Optional.empty();
    }

    private Detail detail(Call call) {
        TopicImage topic = readers.topic(call.user(), AclOperation.READ, call.path("topic"));
        int partition = (int) call.number("partition", 0, topic.partitions() - 1L);
        long offset = call.number("offset", -1, Long.MAX_VALUE);
        if (offset < 0) {
            throw Refusal.badRequest("The parameter offset is required.");
        }
        Format keyFormat = Content.formatNamed(call.text("keyFormat"));
        Format valueFormat = Content.formatNamed(call.text("valueFormat"));
        // A dead letter has the subjects of its original topic.
        String origin = call.text("origin");
        boolean hasOrigin = !origin.isEmpty() && call.user().allows(Permission.ofTopic(origin));
        var decoder = new Decoder(schemas, hasOrigin ? origin : topic.name(), keyFormat, valueFormat);
        Message message = readers.find(
                call.user(),
                topic,
                partition,
                offset,
                (record, outcome) -> Message.of(partition, record, outcome, decoder));
        Snapshot snapshot = monitor.snapshot();
        List<Reader> groups = snapshot.groups().values().stream()
                .filter(group -> call.user().allows(Permission.ofGroup(group.id())))
                .flatMap(group -> group.partitions()
                        .filter(each -> each.topic().equals(topic.name()) && each.partition() == partition)
                        .map(each -> new Reader(
                                group.id(), group.type(), Math.max(0, offset + 1 - each.nextOffset(snapshot)))))
                .toList();
        return new Detail(message, groups);
    }
}
