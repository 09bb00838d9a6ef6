package io.splashdam.samples.postgres;

import io.splashdam.schemas.serde.SchemaSerdes;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Produced;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * Keeps each order together with the current name of its customer, through inserts, updates and deletes of both. The
 * records are generic, so a new column of the orders reaches the report without a change of this class.
 */
public final class OrderReport {
    /** The schema of the report for each schema of the orders. */
    private static final Map<Schema, Schema> SCHEMAS = new ConcurrentHashMap<>();

    private OrderReport() {}

    public static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        Serde<GenericRecord> rows = SchemaSerdes.avro();
        KTable<Long, GenericRecord> customers =
                builder.table("shop.public.customers", Consumed.with(Serdes.Long(), rows));
        builder.table("shop.public.orders", Consumed.with(Serdes.Long(), rows))
                .join(customers, (GenericRecord order) -> (Long) order.get("customer"), OrderReport::row)
                .toStream((id, row) -> id.toString())
                .to("report", Produced.with(Serdes.String(), rows));
        return builder.build();
    }

    private static GenericRecord row(GenericRecord order, GenericRecord customer) {
        GenericRecord row = new GenericData.Record(SCHEMAS.computeIfAbsent(order.getSchema(), OrderReport::withName));
        order.getSchema().getFields().forEach(field -> row.put(field.name(), order.get(field.pos())));
        row.put("name", customer.get("name"));
        return row;
    }

    private static Schema withName(Schema order) {
        List<Schema.Field> fields = new ArrayList<>();
        order.getFields().forEach(field -> fields.add(new Schema.Field(field, field.schema())));
        fields.add(new Schema.Field("name", Schema.create(Schema.Type.STRING)));
        return Schema.createRecord("Report", null, "shop", false, fields);
    }
}
