import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.avro.AvroSchema;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.CachedSchemaRegistryClient;
import org.apache.flink.avro.registry.confluent.shaded.io.confluent.kafka.schemaregistry.client.rest.entities.SchemaReference;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumReader;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericDatumWriter;
import org.apache.flink.avro.shaded.org.apache.avro.generic.GenericRecord;
import org.apache.flink.avro.shaded.org.apache.avro.io.DecoderFactory;
import org.apache.flink.avro.shaded.org.apache.avro.io.EncoderFactory;

/** Arguments: URL write|read. ForeignClientsIT describes the lines. Flink's jar has Confluent's client, but not its serdes. */
public class JavaClient {
    static final String MONEY = "{'type':'record','name':'Money','fields':[{'name':'cents','type':'int'}]}".replace('\'', '"');
    static final String ORDER =
            "{'type':'record','name':'Order','fields':[{'name':'item','type':'string'},{'name':'total','type':%s}]}".replace('\'', '"');

    public static void main(String[] args) throws Exception {
        var client = new CachedSchemaRegistryClient(args[0], 100);
        for (String line : new BufferedReader(new InputStreamReader(System.in)).lines().toList()) {
            String[] words = line.split(" ");
            System.out.println(words[0] + " " + (args[1].equals("write") ? write(client, words[0]) : read(client, words[1])));
        }
    }

    static String write(CachedSchemaRegistryClient client, String topic) throws Exception {
        var schema = new AvroSchema(ORDER.formatted(MONEY));
        if (!topic.endsWith("plain")) {
            client.register(topic + "-money", new AvroSchema(MONEY));
            var reference = new SchemaReference("Money", topic + "-money", 1);
            schema = new AvroSchema(ORDER.formatted("\"Money\""), List.of(reference), Map.of("Money", MONEY), null);
        }
        int id = client.register(topic + "-value", schema);
        if (client.getVersion(topic + "-value", schema) != 1 || !client.testCompatibility(topic + "-value", schema)) {
            throw new AssertionError(topic);
        }
        var json = DecoderFactory.get().jsonDecoder(schema.rawSchema(), "{\"item\":\"tea\",\"total\":{\"cents\":250}}");
        Object order = new GenericDatumReader<>(schema.rawSchema()).read(null, json);
        var bytes = new ByteArrayOutputStream();
        bytes.write(ByteBuffer.allocate(5).putInt(1, id).array());
        new GenericDatumWriter<>(schema.rawSchema()).write(order, EncoderFactory.get().directBinaryEncoder(bytes, null));
        return HexFormat.of().formatHex(bytes.toByteArray());
    }

    static String read(CachedSchemaRegistryClient client, String hex) throws Exception {
        byte[] bytes = HexFormat.of().parseHex(hex);
        var schema = (AvroSchema) client.getSchemaById(ByteBuffer.wrap(bytes).getInt(1));
        GenericRecord order = new GenericDatumReader<GenericRecord>(schema.rawSchema())
                .read(null, DecoderFactory.get().binaryDecoder(bytes, 5, bytes.length - 5, null));
        return order.get("item") + " " + ((GenericRecord) order.get("total")).get("cents");
    }
}
