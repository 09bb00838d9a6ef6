package io.splashdam.perf.kafka;

/**
 * Describes the producers of a {@link KafkaProduceLoad}.
 *
 * @param count the number of producers, each with its own client and thread
 * @param maxInFlight the number of records of a producer that may be unacknowledged; 0 if only the client's buffer
 *     limits it
 * @param transactionMs how long a transaction is open; 0 for no transactions
 */
public record ProducerPlan(int count, int maxInFlight, int transactionMs) {
    /** One producer without transactions. */
    public static final ProducerPlan SINGLE = new ProducerPlan(1, 0, 0);
}
