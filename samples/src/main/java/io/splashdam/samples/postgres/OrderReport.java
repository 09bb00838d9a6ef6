package io.splashdam.samples.postgres;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.serde.JsonSerde;
import java.util.List;

/** Keeps each order together with the current name of its customer, through inserts, updates and deletes of both. */
public final class OrderReport {
    /** The JDBC sink needs the types of the columns, in the envelope of Kafka Connect's JsonConverter. */
    private static final Schema KEY = new Schema("struct", List.of(new Field("id", "int64")));

    private static final Schema ROW =
            new Schema("struct", List.of(new Field("customer", "string"), new Field("cents", "int64")));

    public record Key(long id) {}

    public record Customer(long id, String name) {}

    public record Order(long id, long customer, long cents) {}

    public record Row(String customer, long cents) {}

    public record Field(String field, String type) {}

    public record Schema(String type, List<Field> fields) {}

    public record Envelope(Schema schema, Object payload) {}

    private OrderReport() {}

    public static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        var keys = JsonSerde.of(Key.class);
        var envelopes = JsonSerde.of(Envelope.class);
        KTable<Key, Customer> customers =
                builder.table("shop.public.customers", Consumed.with(keys, JsonSerde.of(Customer.class)));
        builder.table("shop.public.orders", Consumed.with(keys, JsonSerde.of(Order.class)))
                .join(
                        customers,
                        (Order order) -> new Key(order.customer()),
                        (order, customer) -> new Row(customer.name(), order.cents()))
                .toStream()
                // A tombstone deletes the row.
                .map((key, row) -> KeyValue.pair(new Envelope(KEY, key), row == null ? null : new Envelope(ROW, row)))
                .to("report", Produced.with(envelopes, envelopes));
        return builder.build();
    }
}
