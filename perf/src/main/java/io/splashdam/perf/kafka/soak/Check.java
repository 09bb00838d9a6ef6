package io.splashdam.perf.kafka.soak;

import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Checks the records that a reader receives. Thread-safe. */
interface Check {
    /** @throws IllegalStateException if the record shows that something was lost, duplicated or changed */
    void accept(ConsumerRecord<byte[], byte[]> record);

    /** Returns the number of produced records that the accepted ones account for. */
    long accounted();
}
