package io.splashdam.perf.workload;

import io.splashdam.perf.workload.Shop.Order;
import io.splashdam.perf.workload.Shop.Sales;
import java.io.*;
import java.util.*;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.AggregateFunction;
import org.apache.flink.api.common.serialization.*;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.*;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.functions.windowing.WindowFunction;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;

/**
 * Runs {@code Variation.FLINK} on Flink, with the commands and replies of {@code TopologyProgram}. {@code StreamsLibrary}
 * compiles this file when it is needed, so that the build does not download Flink.
 */
public final class FlinkOrders {
    public record Result(String city, long startMs, Sales sales) {}

    public static void main(String[] args) throws Exception {
        var settings = new Properties();
        settings.load(new FileInputStream(args[0]));
        var commands = new BufferedReader(new InputStreamReader(System.in));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ");
            JobClient job = start(settings, words[1], words[2], words[3]);
            var end = job.getJobExecutionResult().handle((result, failure) -> String.valueOf(failure));
            var report = end.thenAccept(failure -> System.out.println("FAILED " + failure));
            commands.readLine();
            report.cancel(false);
            job.cancel();
            end.join();
            System.out.println("STOPPED");
        }
        System.exit(0);
    }

    private static JobClient start(Properties settings, String id, String output, String input) throws Exception {
        var config = Configuration.fromMap(Map.of(
                "state.backend.type", "hashmap",
                "execution.checkpointing.dir", new File(settings.getProperty("state.dir")).toURI().toString(),
                "execution.checkpointing.interval", settings.getProperty("commit.interval.ms", "100") + " ms",
                "pipeline.auto-watermark-interval", "50 ms",
                "pipeline.object-reuse", "true",
                // The job fails if a type would need Kryo, which is slow.
                "pipeline.generic-types", "false",
                "restart-strategy.type", "none"));
        var flink = StreamExecutionEnvironment.createLocalEnvironment(Integer.parseInt(settings.getProperty("num.stream.threads")), config);
        var source = KafkaSource.<Order>builder()
                .setProperties(settings)
                .setProperty("metric.reporters", "io.splashdam.perf.kafka.FirstRecordsReporter")
                .setProperty("isolation.level", "read_committed")
                .setGroupId(id)
                .setTopics(input)
                .setValueOnlyDeserializer(new AbstractDeserializationSchema<Order>() {
                    @Override
                    public Order deserialize(byte[] bytes) {
                        return Shop.ORDER.deserializer().deserialize(input, bytes);
                    }
                });
        var sink = KafkaSink.<Result>builder()
                .setKafkaProducerConfig(settings)
                .setProperty("transaction.timeout.ms", "60000")
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(id)
                .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING)
                .setRecordSerializer(KafkaRecordSerializationSchema.<Result>builder()
                        .setTopic(output)
                        .setKeySerializationSchema(new SerializationSchema<Result>() {
                            @Override
                            public byte[] serialize(Result result) {
                                return new ShopLoop.CityWindow(result.city(), result.startMs()).bytes();
                            }
                        })
                        .setValueSerializationSchema(new SerializationSchema<Result>() {
                            @Override
                            public byte[] serialize(Result result) {
                                return Shop.SALES.serializer().serialize(output, result.sales());
                            }
                        })
                        .build());
        WindowFunction<Sales, Result, String, TimeWindow> emit =
                (city, window, sales, out) -> out.collect(new Result(city, window.getStart(), sales.iterator().next()));
        flink.fromSource(source.build(), WatermarkStrategy.forMonotonousTimestamps(), "orders")
                .filter(Order::hasItems)
                .keyBy(Order::city)
                .window(TumblingEventTimeWindows.of(Shop.WINDOW_SIZE))
                .aggregate(new Sum(), emit, Types.POJO(Sales.class), Types.POJO(Result.class))
                .sinkTo(sink.build());
        return flink.executeAsync(id);
    }

    private static final class Sum implements AggregateFunction<Order, Sales, Sales> {
        @Override
        public Sales createAccumulator() {
            return Sales.NONE;
        }

        @Override
        public Sales add(Order order, Sales sales) {
            return sales.plus(order);
        }

        @Override
        public Sales getResult(Sales sales) {
            return sales;
        }

        @Override
        public Sales merge(Sales first, Sales second) {
            throw new IllegalStateException("Expected tumbling windows, but they were merged");
        }
    }
}
