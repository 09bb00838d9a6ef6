package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.format.AddedFields;
import io.splashdam.connect.internal.format.JsonValues;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.task.Receiver;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks and parses the requests of an {@code HttpSource} on the threads of the server, and queues them. Thread-safe. */
public final class HttpReceiver implements Receiver {
    /** A body of 2 MiB could otherwise have a million records. */
    static final int MAX_RECORDS = 10_000;

    private static final RepeatLog refusals = RepeatLog.of(HttpReceiver.class);

    private final Context context;
    private final @Nullable String key;
    private final KeptHeaders headers;
    private final Senders senders;
    private final int maxBodyBytes;
    private final RequestQueue queue;

    public HttpReceiver(Context context, @Nullable String key, KeptHeaders headers, Senders senders, int maxBodyBytes) {
        this.context = context;
        this.key = key;
        this.headers = headers;
        this.senders = senders;
        this.maxBodyBytes = maxBodyBytes;
        this.queue = new RequestQueue(context.name(), RequestQueue.MAX_WAIT_MS, maxBodyBytes);
    }

    @Override
    public String name() {
        return context.name();
    }

    @Override
    public Source open() throws IOException {
        if (!context.isOnce() && !context.hasServer()) {
            throw new IOException("this source needs an HTTP server, but the console is off; add "
                    + Remedy.flagOrJava("--http PORT", "set(\"http\", PORT)"));
        }
        return new RequestWriter(context, queue, new Deliveries(context, InstantSource.system()));
    }

    @Override
    public boolean hasSecret() {
        return senders.hasSecret();
    }

    @Override
    public int maxBodyBytes() {
        return maxBodyBytes;
    }

    @Override
    public Page refuseBody(int status, String reason) {
        Page response = status == Page.TOO_LARGE
                ? Responses.notWritten(status, Body.tooLarge(maxBodyBytes))
                : Page.error(status, reason);
        logRefusal(response);
        return response;
    }

    @Override
    public void accept(Request request, Consumer<Page> respond) {
        Consumer<Page> logAndRespond = hasSecret() ? respond.andThen(this::logRefusal) : respond;
        try {
            receive(request, logAndRespond);
        } catch (RefusedRequest e) {
            logAndRespond.accept(e.response());
        }
    }

    /** The operator does not see the responses that a webhook gets, and GitHub does not repeat a delivery. */
    private void logRefusal(Page response) {
        if (response.status() != Page.OK) {
            refusals.warn(
                    "Source {} has answered a request with status {}: {}",
                    name(),
                    response.status(),
                    response.body().strip());
        }
    }

    private void receive(Request request, Consumer<Page> respond) throws RefusedRequest {
        Page ofSender = senders.refusal(request);
        if (ofSender != null) {
            respond.accept(ofSender);
            return;
        }
        Body body = Body.of(request, maxBodyBytes);
        senders.verifySignature(request, body);
        Page immediate = request.method().equals("OPTIONS") ? handshake(request) : unavailability();
        if (immediate != null) {
            respond.accept(immediate);
        } else {
            List<SourceRecord> records = parse(body, headers.fieldsOf(request.headers()));
            byte[] json = body.json();
            enqueue(
                    records,
                    Deliveries.idOf(name(), senders.deliveryId(request, json), request.headers(), json),
                    respond);
        }
    }

    /** Some senders of CloudEvents deliver nothing before the target has agreed ("HTTP 1.1 Web Hooks", section 4). */
    private static Page handshake(Request request) {
        return request.headers().apply("WebHook-Request-Origin") == null
                ? Responses.notWritten(
                        Page.METHOD_NOT_ALLOWED, "OPTIONS requires the header WebHook-Request-Origin; use POST")
                : Responses.written(0)
                        .withHeaders(
                                Map.of("WebHook-Allowed-Origin", "*", "WebHook-Allowed-Rate", "*", "Allow", "POST"));
    }

    private @Nullable Page unavailability() {
        if (context.isOnce()) {
            return Responses.unavailable(name(), "accepts no requests in a bounded run; run the pipeline as a service");
        }
        ConnectorState state = context.state();
        if (state == ConnectorState.PAUSED || state == ConnectorState.FAILED) {
            return Responses.unavailable(name(), "is in the state " + state + "; try again when it is running");
        }
        return null;
    }

    private List<SourceRecord> parse(Body body, AddedFields added) throws RefusedRequest {
        // Each record has a copy of the headers. Together, the copies may be as large as a body.
        int maxRecords = Math.min(MAX_RECORDS, Request.MAX_BODY_BYTES / Math.max(1, added.bytes()));
        try {
            List<Parsed> values = new JsonValues(key, added).parse(body.json(), maxRecords + 1);
            if (values.size() > maxRecords) {
                throw new RefusedRequest(
                        Page.TOO_LARGE, "the request has more than " + maxRecords + " records; send smaller requests");
            }
            return values.stream()
                    .map(parsed -> SourceRecord.of(parsed.key(), parsed.value()))
                    .toList();
        } catch (BadFormat e) {
            throw new RefusedRequest(Page.BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private void enqueue(List<SourceRecord> records, @Nullable Digest delivery, Consumer<Page> respond) {
        if (records.isEmpty()) {
            respond.accept(Responses.written(0));
        } else {
            List<SourceRecord> marked = new ArrayList<>(records);
            if (delivery != null) {
                marked.set(0, records.getFirst().with(Deliveries.markOf(delivery)));
            }
            queue.add(new PendingRequest(marked, delivery, respond));
            context.pollNow();
        }
    }

    @Override
    public void stop() {
        queue.stop();
    }
}
