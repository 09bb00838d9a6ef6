package io.splashdam.parquet;

import static org.apache.parquet.schema.LogicalTypeAnnotation.dateType;
import static org.apache.parquet.schema.LogicalTypeAnnotation.decimalType;
import static org.apache.parquet.schema.LogicalTypeAnnotation.jsonType;
import static org.apache.parquet.schema.LogicalTypeAnnotation.stringType;
import static org.apache.parquet.schema.LogicalTypeAnnotation.timeType;
import static org.apache.parquet.schema.LogicalTypeAnnotation.timestampType;
import static org.apache.parquet.schema.Types.optional;

import io.splashdam.connect.internal.format.RowValues;
import io.splashdam.pipeline.connector.FieldType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.conf.ParquetConfiguration;
import org.apache.parquet.hadoop.api.WriteSupport;
import org.apache.parquet.io.api.Binary;
import org.apache.parquet.io.api.RecordConsumer;
import org.apache.parquet.schema.LogicalTypeAnnotation.TimeUnit;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.PrimitiveType;
import org.apache.parquet.schema.PrimitiveType.PrimitiveTypeName;
import org.apache.parquet.schema.Type;
import org.apache.parquet.schema.Types;

/** Maps columns to the types of Parquet, and passes rows to its writer. */
final class Rows extends WriteSupport<RowValues> {
    private static final int MAX_DIGITS_OF_LONG = 18;
    private static final int DECIMAL_BYTES = 16;

    private final List<FieldType> types;
    private final List<Type> fields = new ArrayList<>();

    // Parquet calls prepareForWrite before the first row.
    @SuppressWarnings("NullAway.Init")
    private RecordConsumer out;

    Rows(Map<String, FieldType> columns) {
        types = List.copyOf(columns.values());
        columns.forEach((name, type) -> fields.add(column(type).named(name)));
    }

    private static Types.PrimitiveBuilder<PrimitiveType> column(FieldType type) {
        TimeUnit unit = type.scale() == 9 ? TimeUnit.NANOS : TimeUnit.MICROS;
        return switch (type.kind()) {
            case BOOLEAN -> optional(PrimitiveTypeName.BOOLEAN);
            case INT -> optional(PrimitiveTypeName.INT32);
            case LONG -> optional(PrimitiveTypeName.INT64);
            case FLOAT -> optional(PrimitiveTypeName.FLOAT);
            case DOUBLE -> optional(PrimitiveTypeName.DOUBLE);
            case DECIMAL, BIGDECIMAL, BIGINTEGER ->
                (type.precision() <= MAX_DIGITS_OF_LONG
                                ? optional(PrimitiveTypeName.INT64)
                                : optional(PrimitiveTypeName.FIXED_LEN_BYTE_ARRAY)
                                        .length(DECIMAL_BYTES))
                        .as(decimalType(type.scale(), type.precision()));
            case TEXT, UUID -> optional(PrimitiveTypeName.BINARY).as(stringType());
            case BYTES -> optional(PrimitiveTypeName.BINARY);
            case DATE -> optional(PrimitiveTypeName.INT32).as(dateType());
            case TIME -> optional(PrimitiveTypeName.INT64).as(timeType(false, unit));
            case TIMESTAMP -> optional(PrimitiveTypeName.INT64).as(timestampType(false, unit));
            case TIMESTAMPTZ -> optional(PrimitiveTypeName.INT64).as(timestampType(true, unit));
            case JSON -> optional(PrimitiveTypeName.BINARY).as(jsonType());
        };
    }

    @Override
    public WriteContext init(ParquetConfiguration unused) {
        return new WriteContext(new MessageType("row", fields), Map.of());
    }

    @Override
    @SuppressWarnings("deprecation")
    public WriteContext init(Configuration unused) {
        throw new UnsupportedOperationException("Expected a plain configuration, but got that of Hadoop");
    }

    @Override
    public void prepareForWrite(RecordConsumer consumer) {
        out = consumer;
    }

    @Override
    public void write(RowValues row) {
        out.startMessage();
        for (int i = 0; i < row.size(); i++) {
            if (!row.isNull(i)) {
                out.startField(fields.get(i).getName(), i);
                add(types.get(i), row, i);
                out.endField(fields.get(i).getName(), i);
            }
        }
        out.endMessage();
    }

    private void add(FieldType type, RowValues row, int column) {
        switch (type.kind()) {
            case BOOLEAN -> out.addBoolean(row.integer(column) != 0);
            case INT, DATE -> out.addInteger((int) row.integer(column));
            case LONG, TIME, TIMESTAMP, TIMESTAMPTZ -> out.addLong(row.integer(column));
            case FLOAT -> out.addFloat((float) row.fraction(column));
            case DOUBLE -> out.addDouble(row.fraction(column));
            case DECIMAL, BIGDECIMAL, BIGINTEGER -> addDecimal(type, row.decimal(column));
            case TEXT, UUID, JSON, BYTES ->
                out.addBinary(Binary.fromReusedByteArray(
                        row.bytes(column), row.start(column), row.end(column) - row.start(column)));
        }
    }

    private void addDecimal(FieldType type, BigDecimal value) {
        if (type.precision() <= MAX_DIGITS_OF_LONG) {
            out.addLong(value.unscaledValue().longValueExact());
            return;
        }
        byte[] digits = value.unscaledValue().toByteArray();
        byte[] padded = new byte[DECIMAL_BYTES];
        Arrays.fill(padded, (byte) (value.signum() < 0 ? -1 : 0));
        System.arraycopy(digits, 0, padded, DECIMAL_BYTES - digits.length, digits.length);
        out.addBinary(Binary.fromConstantByteArray(padded));
    }
}
