package io.splashdam.engine.task;

/** Thrown when a record is larger than its topic allows. */
public final class RecordTooLarge extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RecordTooLarge(String topic, long bytes, int maxBytes) {
        super("a record of " + bytes + " bytes for topic " + topic + ", which accepts at most " + maxBytes
                + " bytes; increase max.message.bytes of the topic (max.request.size on a cluster), write smaller"
                + " records, or skip such records with production.exception.handler");
    }
}
