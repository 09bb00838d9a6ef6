package io.splashdam.app.records;

import io.splashdam.shell.ByteFormat;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Prints records. */
interface PrintFormat {
    /** Writes a complete record. Writes nothing if it throws {@link ByteFormat.Mismatch}. */
    void write(ConsumerRecord<byte[], byte[]> record, OutputStream out) throws IOException;
}
