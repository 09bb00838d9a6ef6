import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.connector.file.src.FileSourceSplit;
import org.apache.flink.formats.parquet.ParquetColumnarRowInputFormat;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.co.ProcessJoinFunction;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.LogicalType;
import org.apache.flink.table.types.logical.RowType;
import org.apache.flink.table.types.logical.VarCharType;
import org.apache.flink.util.Collector;
import org.apache.hadoop.conf.Configuration;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.SimpleGroup;
import org.apache.parquet.hadoop.example.ExampleParquetWriter;
import org.apache.parquet.hadoop.metadata.CompressionCodecName;
import org.apache.parquet.io.LocalOutputFile;
import org.apache.parquet.schema.MessageType;
import org.apache.parquet.schema.MessageTypeParser;

/**
 * Calculates the results of {@code payments} with Flink. The arguments are that name and the state backend. With the argument
 * {@code convert}, it replaces the generated CSV files by Parquet instead.
 */
public final class FlinkPayments {
    private static final String[] NAMES = {"id", "ms", "cents", "shop"};
    private static final LogicalType[] TYPES = {VarCharType.STRING_TYPE, new BigIntType(), new BigIntType(), VarCharType.STRING_TYPE};

    public record Row(String id, long timeMs, long cents, String shop) {}

    public static void main(String[] args) throws Exception {
        if (args[0].equals("convert")) {
            convert("orders", true);
            convert("payments", false);
            return;
        }
        var flink = FlinkJob.environment(args[1]);
        read(flink, "orders.parquet", true)
                .keyBy(Row::id)
                .intervalJoin(read(flink, "payments.parquet", false).keyBy(Row::id))
                .between(Duration.ofMinutes(-30), Duration.ofMinutes(30))
                .process(new Gaps())
                .sinkTo(FlinkJob.lines("out"));
        flink.execute(args[0]);
    }

    /** The steps before the key have one instance, because there is one file. An idle instance would hold the watermark. */
    private static DataStream<Row> read(StreamExecutionEnvironment flink, String name, boolean hasShop) {
        int columns = hasShop ? 4 : 3;
        var type = RowType.of(Arrays.copyOf(TYPES, columns), Arrays.copyOf(NAMES, columns));
        var format = new ParquetColumnarRowInputFormat<FileSourceSplit>(new Configuration(), type, InternalTypeInfo.of(type), 2048, true, true);
        var time = WatermarkStrategy.<Row>forBoundedOutOfOrderness(Duration.ofMinutes(10))
                .withTimestampAssigner((row, previous) -> row.timeMs());
        return flink.fromSource(FileSource.forBulkFileFormat(format, FlinkJob.file(name)).build(), WatermarkStrategy.noWatermarks(), name)
                .setParallelism(1)
                .map(row -> new Row(row.getString(0).toString(), row.getLong(1), row.getLong(2), hasShop ? row.getString(3).toString() : ""))
                .setParallelism(1)
                .assignTimestampsAndWatermarks(time)
                .setParallelism(1);
    }

    private static void convert(String name, boolean hasShop) throws IOException {
        MessageType schema = MessageTypeParser.parseMessageType("message row { required binary id (STRING); required int64 ms; required int64 cents;"
                + (hasShop ? " required binary shop (STRING); }" : " }"));
        Path csv = Path.of(name + ".csv");
        try (BufferedReader lines = Files.newBufferedReader(csv);
                var rows = ExampleParquetWriter.builder(new LocalOutputFile(Path.of(name + ".parquet")))
                        .withType(schema)
                        .withCompressionCodec(CompressionCodecName.SNAPPY)
                        .withRowGroupSize(8L << 20)
                        .build()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] fields = line.split(",");
                Group row = new SimpleGroup(schema)
                        .append("id", fields[0])
                        .append("ms", Long.parseLong(fields[1]))
                        .append("cents", Long.parseLong(fields[2]));
                rows.write(hasShop ? row.append("shop", fields[3]) : row);
            }
        }
        Files.delete(csv);
    }

    private static final class Gaps extends ProcessJoinFunction<Row, Row, String> {
        @Override
        public void processElement(Row order, Row payment, Context context, Collector<String> gaps) {
            long cents = order.cents() - payment.cents();
            if (cents != 0) {
                gaps.collect("{\"id\":\"" + order.id() + "\",\"shop\":\"" + order.shop() + "\",\"cents\":" + cents + "}");
            }
        }
    }
}
