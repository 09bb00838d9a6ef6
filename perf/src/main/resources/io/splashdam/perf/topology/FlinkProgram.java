package io.splashdam.perf.topology;

import java.io.*;
import java.util.*;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.api.common.typeinfo.*;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.kafka.sink.*;
import org.apache.flink.connector.kafka.source.*;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Runs jobs on Flink, with the commands and replies of {@code TopologyProgram}. {@code StreamsLibrary} compiles this file
 * and its jobs when they are needed, so that the build does not download Flink.
 *
 * @param name that of the job
 */
public record FlinkProgram(Properties settings, String name, String id, String output, String input) {
    /** The type of a serialized key and value. */
    public static final TypeInformation<Tuple2<byte[], byte[]>> RESULT =
            Types.TUPLE(Types.PRIMITIVE_ARRAY(Types.BYTE), Types.PRIMITIVE_ARRAY(Types.BYTE));

    public interface Jobs {
        DataStream<Tuple2<byte[], byte[]>> build(FlinkProgram program, StreamExecutionEnvironment flink);
    }

    /** @param checkpointMs applies unless the settings have {@code commit.interval.ms} */
    public static void run(String settingsFile, long checkpointMs, Jobs jobs) throws Exception {
        var settings = new Properties();
        settings.load(new FileInputStream(settingsFile));
        settings.putIfAbsent("commit.interval.ms", String.valueOf(checkpointMs));
        var commands = new BufferedReader(new InputStreamReader(System.in));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            String[] words = line.split(" ");
            JobClient job = new FlinkProgram(settings, words[0], words[1], words[2], words[3]).start(jobs);
            var end = job.getJobExecutionResult().handle((result, failure) -> failure == null ? "ENDED" : "FAILED " + causes(failure));
            var report = end.thenAccept(System.out::println);
            commands.readLine();
            report.cancel(false);
            try {
                job.cancel();
            } catch (IllegalStateException e) {
                // A bounded job has ended, and its cluster with it.
            }
            end.join();
            System.out.println("STOPPED");
        }
        System.exit(0);
    }

    private static String causes(Throwable failure) {
        return failure.toString().replace('\n', ' ') + (failure.getCause() == null ? "" : ", caused by " + causes(failure.getCause()));
    }

    private JobClient start(Jobs jobs) throws Exception {
        var config = Configuration.fromMap(Map.of(
                "state.backend.type", "hashmap",
                "execution.checkpointing.dir", new File(settings.getProperty("state.dir")).toURI().toString(),
                "execution.checkpointing.interval", settings.getProperty("commit.interval.ms") + " ms",
                "pipeline.auto-watermark-interval", "50 ms",
                "pipeline.object-reuse", "true",
                // The job fails if a type would need Kryo, which is slow.
                "pipeline.generic-types", "false",
                "restart-strategy.type", "none"));
        var flink = StreamExecutionEnvironment.createLocalEnvironment(Integer.parseInt(settings.getProperty("num.stream.threads")), config);
        jobs.build(this, flink).sinkTo(sink());
        return flink.executeAsync(id);
    }

    public <T> KafkaSourceBuilder<T> source() {
        return KafkaSource.<T>builder()
                .setProperties(settings)
                .setProperty("metric.reporters", "io.splashdam.perf.kafka.FirstRecordsReporter")
                .setProperty("isolation.level", "read_committed")
                .setGroupId(id)
                .setTopics(input);
    }

    private KafkaSink<Tuple2<byte[], byte[]>> sink() {
        return KafkaSink.<Tuple2<byte[], byte[]>>builder()
                .setKafkaProducerConfig(settings)
                .setProperty("transaction.timeout.ms", "60000")
                .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                .setTransactionalIdPrefix(id)
                .setTransactionNamingStrategy(TransactionNamingStrategy.POOLING)
                .setRecordSerializer(KafkaRecordSerializationSchema.<Tuple2<byte[], byte[]>>builder()
                        .setTopic(output)
                        .setKeySerializationSchema(new Part(0))
                        .setValueSerializationSchema(new Part(1))
                        .build())
                .build();
    }

    private record Part(int index) implements SerializationSchema<Tuple2<byte[], byte[]>> {
        @Override
        public byte[] serialize(Tuple2<byte[], byte[]> result) {
            return result.getField(index);
        }
    }
}
