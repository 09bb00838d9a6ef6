package io.splashdam.console.filter;

import io.splashdam.broker.record.RecordView;
import java.util.function.BooleanSupplier;

/** Selects records by an expression such as {@code value.city = Riga and value.total > 500}. Owned by one thread. */
public final class Filter {
    private final MessageView message;
    private final BooleanSupplier condition;

    /**
     * Parses an expression. An empty one selects all records.
     *
     * @throws IllegalArgumentException with the position of a mistake, and what is expected there
     */
    public Filter(String text, Format keyFormat, Format valueFormat) {
        message = new MessageView(keyFormat, valueFormat);
        condition = new Parser(text, message, new Unescaper()).filter();
    }

    /** Tests a record, which must be on the heap. */
    public boolean matches(int partition, RecordView record) {
        message.wrap(partition, record);
        return condition.getAsBoolean();
    }

    /** Returns whether the last test needed a field of a key or value that is not JSON. */
    public boolean wasNotJson() {
        return message.key.wasNotJson() || message.value.wasNotJson();
    }
}
