package io.splashdam.connect.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.connect.format.JsonValues;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.task.Receiver;
import io.splashdam.state.remedy.Remedy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks and parses the requests of an {@link HttpSource} on the threads of the server, and queues them. Thread-safe. */
final class HttpReceiver implements Receiver {
    /** A body of 2 MiB could otherwise have a million records. */
    static final int MAX_RECORDS = 10_000;

    private final Context context;
    private final JsonValues format;
    private final Senders senders;
    private final RequestQueue queue;

    HttpReceiver(Context context, JsonValues format, Senders senders) {
        this.context = context;
        this.format = format;
        this.senders = senders;
        this.queue = new RequestQueue(context.name(), RequestQueue.MAX_WAIT_MS);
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
        return new RequestWriter(context, queue);
    }

    @Override
    public void accept(Request request, Consumer<Page> respond) {
        Page refusal = refusal(request);
        if (refusal != null) {
            respond.accept(refusal);
            return;
        }
        try {
            enqueue(parse(request), respond);
        } catch (BadFormat e) {
            respond.accept(Responses.notWritten(Page.BAD_REQUEST, String.valueOf(e.getMessage())));
        }
    }

    private @Nullable Page refusal(Request request) {
        Page ofSender = senders.refusal(request);
        if (ofSender != null) {
            return ofSender;
        }
        if (context.isOnce()) {
            return Responses.unavailable(
                    name(), "accepts no requests in a run to the end; run the pipeline as a service");
        }
        ConnectorState state = context.state();
        if (state == ConnectorState.PAUSED || state == ConnectorState.FAILED) {
            return Responses.unavailable(name(), "is in the state " + state + "; try again when it is running");
        }
        String encoding = request.headers().apply("Content-Encoding");
        if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
            return Responses.notWritten(
                    Page.UNSUPPORTED_MEDIA_TYPE,
                    "Content-Encoding is not supported; send the JSON without compression");
        }
        return null;
    }

    /** Ignores the content type, because {@code curl -d} declares a form. */
    private List<SourceRecord> parse(Request request) throws BadFormat {
        ByteBuffer body = Objects.requireNonNull(request.body()).duplicate();
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return format.parse(bytes, MAX_RECORDS + 1).stream()
                .map(parsed -> SourceRecord.of(parsed.key(), parsed.value()))
                .toList();
    }

    private void enqueue(List<SourceRecord> records, Consumer<Page> respond) {
        if (records.isEmpty()) {
            respond.accept(Responses.written(0));
        } else if (records.size() > MAX_RECORDS) {
            respond.accept(Responses.notWritten(
                    Page.TOO_LARGE, "the request has more than " + MAX_RECORDS + " records; send smaller requests"));
        } else {
            queue.add(new PendingRequest(records, respond));
            context.pollNow();
        }
    }

    @Override
    public void stop() {
        queue.stop();
    }
}
