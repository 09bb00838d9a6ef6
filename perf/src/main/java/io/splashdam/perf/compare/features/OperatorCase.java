package io.splashdam.perf.compare.features;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.compare.features.OperatorInput.Shape;
import io.splashdam.perf.compare.features.Orders.Customer;
import io.splashdam.perf.compare.features.Orders.Order;
import io.splashdam.perf.compare.features.Orders.Payment;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.GlobalKTable;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.state.Stores;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Pairs a use of an operator with a loop that has the same results. The loop uses the same serdes, keeps its state in
 * plain collections, and forgets what has expired. It writes the rows of an aggregation only once.
 *
 * @param hasUpdates true if a result replaces the previous one with its key
 */
record OperatorCase(
        Shape input,
        boolean hasUpdates,
        Function<Sources, KStream<?, ?>> operator,
        BiConsumer<List<Message>, LoopOutput> loop) {

    static OperatorCase ofEvents(
            Shape input, Function<Sources, KStream<?, ?>> operator, BiConsumer<List<Message>, LoopOutput> loop) {
        return new OperatorCase(input, false, operator, loop);
    }

    static OperatorCase ofTable(
            Shape input, Function<Sources, KTable<?, ?>> operator, BiConsumer<List<Message>, LoopOutput> loop) {
        return new OperatorCase(input, true, sources -> operator.apply(sources).toStream(), loop);
    }

    Topology topology(List<String> inputs, String output) {
        var builder = new StreamsBuilder();
        builder.withTypes(Orders.class);
        operator.apply(new Sources(builder, inputs)).to(output);
        return builder.build();
    }

    /** Reads the topics of the input. */
    record Sources(StreamsBuilder builder, List<String> topics) {
        KStream<String, Order> orders() {
            return builder.stream(topics.get(OperatorInput.ORDERS), Consumed.of(Order.class));
        }

        KTable<String, Order> lastOrders() {
            return builder.table(topics.get(OperatorInput.ORDERS), Consumed.of(Order.class));
        }

        KStream<String, Payment> payments() {
            return builder.stream(topics.get(OperatorInput.SECOND_TOPIC), Consumed.of(Payment.class));
        }

        KTable<String, Customer> customers() {
            return builder.table(topics.get(OperatorInput.SECOND_TOPIC), Consumed.of(Customer.class));
        }

        KTable<String, Customer> versionedCustomers() {
            return builder.table(
                    topics.get(OperatorInput.SECOND_TOPIC),
                    Consumed.of(Customer.class),
                    Materialized.as(Stores.persistentVersionedKeyValueStore("versions", Duration.ofMinutes(5))));
        }

        GlobalKTable<String, Customer> globalCustomers() {
            return builder.globalTable(topics.get(OperatorInput.SECOND_TOPIC), Consumed.of(Customer.class));
        }
    }
}
