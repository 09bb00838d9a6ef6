package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.console.Page;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Source;
import io.splashdam.pipeline.connector.SourceOutput;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.task.Receiver;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Passes whole requests to a transaction, each delivery once, and responds to them after its commit. Owned by the thread of the source. */
final class RequestWriter implements Source {
    private static final String SOURCE_PARTITION = "requests";

    private final Receiver.Context context;
    private final RequestQueue queue;
    private final Deliveries deliveries;
    private List<PendingRequest> taken = List.of();
    private boolean hasOffset;

    RequestWriter(Receiver.Context context, RequestQueue queue, Deliveries deliveries) {
        this.context = context;
        this.queue = queue;
        this.deliveries = deliveries;
    }

    @Override
    public boolean poll(SourceOutput output, long maxBytes) throws RetriableFailure {
        taken = queue.take(maxBytes);
        if (taken.stream().anyMatch(request -> request.delivery != null)) {
            deliveries.update();
            // Another process may be about to write the same delivery.
            if (taken.stream().anyMatch(this::isNewDelivery) && context.awaitTurn()) {
                deliveries.update();
            }
        }
        Set<Digest> written = new HashSet<>();
        for (PendingRequest request : taken) {
            Digest delivery = request.delivery;
            Page answer = delivery != null && deliveries.contains(delivery)
                    ? Responses.repeated(request.records.size())
                    : refusal(request);
            if (answer == null && (delivery == null || written.add(delivery))) {
                write(request, output);
            } else if (answer != null) {
                queue.respond(request, answer);
                // If this poll writes nothing, the task would pause although further requests may be waiting.
                context.pollNow();
            }
        }
        return false;
    }

    private boolean isNewDelivery(PendingRequest request) {
        return request.delivery != null && !deliveries.contains(request.delivery);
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
        deliveries.close();
    }
}
