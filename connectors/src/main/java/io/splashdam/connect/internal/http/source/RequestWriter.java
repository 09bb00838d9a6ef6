package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.task.Receiver;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passes whole requests to a transaction, and responds to them after its commit. Owned by the thread of the source. */
final class RequestWriter implements Source {
    private static final String SOURCE_PARTITION = "requests";

    private final Receiver.Context context;
    private final RequestQueue queue;
    private List<PendingRequest> taken = List.of();
    private boolean hasOffset;

    RequestWriter(Receiver.Context context, RequestQueue queue) {
        this.context = context;
        this.queue = queue;
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) {
        taken = queue.take(maxBytes);
        for (PendingRequest request : taken) {
            Page refusal = refusal(request);
            if (refusal == null) {
                write(request, output);
            } else {
                queue.respond(request, refusal);
                // If this poll writes nothing, the task would pause although further requests may be waiting.
                context.pollNow();
            }
        }
        return false;
    }

    /** Checks all records before the first one is added, because other requests share the transaction. */
    private @Nullable Page refusal(PendingRequest request) {
        for (int i = 0; i < request.records.size(); i++) {
            Receiver.Refusal refusal = context.refusal(request.records.get(i));
            if (refusal != null) {
                return Responses.notWritten(
                        refusal.isTooLarge() ? Page.TOO_LARGE : Page.BAD_REQUEST,
                        "record " + (i + 1) + " is refused: " + refusal.reason());
            }
        }
        return null;
    }

    private void write(PendingRequest request, SourceOutput output) {
        for (SourceRecord record : request.records) {
            if (!output.offer(SOURCE_PARTITION, record, context::name)) {
                throw new IllegalStateException("Expected topic " + context.topic()
                        + " to accept a record that was checked, but it has refused");
            }
        }
        if (!hasOffset) {
            // A source with an offset has progress, so a recalculation does not empty its topic.
            output.setOffset(SOURCE_PARTITION, "received");
            hasOffset = true;
        }
    }

    @Override
    public void onCommitted() {
        taken.forEach(request -> queue.respond(request, Responses.written(request.records.size())));
        taken = List.of();
    }

    @Override
    public void close() {
        taken.forEach(request -> queue.respond(request, Responses.unknown(context.name())));
    }
}
