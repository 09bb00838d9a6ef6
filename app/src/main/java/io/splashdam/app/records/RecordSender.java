package io.splashdam.app.records;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends records, counts them, and keeps the first failure. Used by the command's thread; the producer's thread reports
 * failures.
 */
final class RecordSender {
    private final Producer<byte[], byte[]> producer;
    private final boolean isSync;
    private final AtomicReference<@Nullable Exception> firstFailure = new AtomicReference<>();
    private final Callback onCompletion = (metadata, failure) -> {
        if (failure != null) {
            firstFailure.compareAndSet(null, failure);
        }
    };
    private long sent;

    /**
     * Creates a sender.
     *
     * @param isSync true waits for the acknowledgement of each record
     */
    RecordSender(Producer<byte[], byte[]> producer, boolean isSync) {
        this.producer = producer;
        this.isSync = isSync;
    }

    long sent() {
        return sent;
    }

    boolean hasFailed() {
        return firstFailure.get() != null;
    }

    void send(ProducerRecord<byte[], byte[]> record) {
        var acknowledged = producer.send(record, onCompletion);
        sent++;
        if (isSync) {
            try {
                acknowledged.get();
            } catch (ExecutionException e) {
                firstFailure.compareAndSet(null, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CommandFailure(ExitCode.FAILED, "interrupted after " + sent + " records", "");
            }
        }
    }

    /** Sends buffered records at once, for interactive input. */
    void flush() {
        producer.flush();
    }

    /** Waits until all records are completed. Returns the first failure, or null if all were acknowledged. */
    @Nullable
    Exception finish() {
        producer.flush();
        return firstFailure.get();
    }
}
