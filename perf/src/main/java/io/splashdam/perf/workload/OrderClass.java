package io.splashdam.perf.workload;

import com.google.protobuf.Field;
import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.serde.JsonSerde;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.specific.SpecificRecordBase;
import org.apache.kafka.common.serialization.Serde;

/** Represents orders by a class that is not a Java record. The time of an order is only in its record's timestamp. */
public record OrderClass<T>(Serde<T> serde, Function<Order, T> from, Function<T, Order> toOrder) {
    static OrderClass<Bean> withSetters() {
        return new OrderClass<>(
                JsonSerde.of(Bean.class),
                order -> new Bean().setId(order.id()).setCity(order.city()).setCents(order.cents()),
                bean -> order(bean.getId(), bean.getCity(), bean.getCents()));
    }

    static OrderClass<Avro> avro() {
        return new OrderClass<>(
                registered(SchemaSerdes.avro(Avro.class), new Avro("", "", 0L)),
                order -> new Avro(order.id(), order.city(), order.cents()),
                avro -> order(avro.get(0).toString(), avro.get(1).toString(), (Long) avro.get(2)));
    }

    /** Borrows a class that protoc has generated for Protobuf's own jar, so that the build needs no native program. */
    static OrderClass<Field> protobuf() {
        return new OrderClass<>(
                registered(SchemaSerdes.protobuf(Field.class), Field.getDefaultInstance()),
                order -> Field.newBuilder()
                        .setName(order.id())
                        .setJsonName(order.city())
                        .setNumber((int) order.cents())
                        .build(),
                field -> order(field.getName(), field.getJsonName(), field.getNumber()));
    }

    /** Each process has a registry in memory, in which an id is the hash of its schema. */
    private static <T> Serde<T> registered(Serde<T> serde, T sample) {
        serde.configure(Map.of("schema.registry.url", "mock://"), false);
        serde.serializer().serialize("orders", sample);
        return serde;
    }

    private static Order order(String id, String city, long cents) {
        return new Order(id, "", city, 1, cents, Instant.EPOCH);
    }

    T sum(T first, T second) {
        Order order = toOrder.apply(first);
        return from.apply(
                order("sum", order.city(), order.cents() + toOrder.apply(second).cents()));
    }

    /** An order with getters and setters. */
    public static final class Bean {
        private String id = "";
        private String city = "";
        private long cents;

        public String getId() {
            return id;
        }

        public Bean setId(String id) {
            this.id = id;
            return this;
        }

        public String getCity() {
            return city;
        }

        public Bean setCity(String city) {
            this.city = city;
            return this;
        }

        public long getCents() {
            return cents;
        }

        public Bean setCents(long cents) {
            this.cents = cents;
            return this;
        }
    }

    /** Has those members of a generated class that Avro's readers and writers use. */
    public static final class Avro extends SpecificRecordBase {
        public static final Schema SCHEMA$ = SchemaBuilder.record("Avro")
                .namespace(OrderClass.class.getName())
                .fields()
                .requiredString("id")
                .requiredString("city")
                .requiredLong("cents")
                .endRecord();

        private final Object[] fields;

        public Avro() {
            this(new Object[3]);
        }

        Avro(Object... fields) {
            this.fields = fields;
        }

        @Override
        public Schema getSchema() {
            return SCHEMA$;
        }

        @Override
        public Object get(int field) {
            return fields[field];
        }

        @Override
        public void put(int field, Object value) {
            fields[field] = value;
        }
    }
}
