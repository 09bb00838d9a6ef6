package io.splashdam.streams.engine.metrics;

/**
 * Derives the names of an instance's threads and clients from its {@code client.id}, as Kafka Streams does. They
 * appear in logs, in the tags of metrics and in quotas.
 */
public record ClientIds(String instance) {
    /** Returns the name of a stream thread. Numbers begin at 1. */
    public String streamThread(int number) {
        return instance + "-StreamThread-" + number;
    }

    public String globalThread() {
        return instance + "-GlobalStreamThread";
    }

    /** Returns the id of the consumer that belongs to a thread or an instance. */
    public static String consumer(String owner) {
        return owner + "-consumer";
    }

    /** Returns the id of the producer that belongs to a thread or an instance. */
    public static String producer(String owner) {
        return owner + "-producer";
    }

    public String restoreConsumer() {
        return instance + "-restore-consumer";
    }

    public String globalConsumer() {
        return instance + "-global-consumer";
    }

    public String admin() {
        return instance + "-admin";
    }
}
