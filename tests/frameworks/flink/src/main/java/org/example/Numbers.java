package org.example;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.serialization.SimpleStringSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.JobManagerOptions;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/**
 * Writes the numbers from 0 to a topic exactly once, one for each subtask and checkpoint. The job fails once near its end.
 * The arguments are the bootstrap servers, the topic, the count of numbers and the parallelism.
 */
public final class Numbers {
    private static final AtomicBoolean HAS_FAILED = new AtomicBoolean();

    public static void main(String[] args) throws Exception {
        long count = Long.parseLong(args[2]);
        int parallelism = Integer.parseInt(args[3]);
        long failingNumber = count / parallelism * 9 / 10;

        Configuration config = new Configuration();
        config.set(JobManagerOptions.EXECUTION_FAILOVER_STRATEGY, "full");
        config.set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay");
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, 5);
        config.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY, Duration.ofSeconds(1));
        StreamExecutionEnvironment job = StreamExecutionEnvironment.createLocalEnvironment(parallelism, config);
        job.enableCheckpointing(10);

        DataGeneratorSource<String> numbers = new DataGeneratorSource<>(
                number -> {
                    if (number == failingNumber && !HAS_FAILED.getAndSet(true)) {
                        System.out.println("failing on purpose");
                        throw new IllegalStateException("planned failure");
                    }
                    return number.toString();
                },
                count,
                RateLimiterStrategy.perCheckpoint(parallelism),
                Types.STRING);
        job.fromSource(numbers, WatermarkStrategy.noWatermarks(), "numbers")
                .sinkTo(KafkaSink.<String>builder()
                        .setBootstrapServers(args[0])
                        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
                        .setTransactionalIdPrefix("numbers")
                        // Flink's default of an hour is above the default of transaction.max.timeout.ms, as in Kafka.
                        .setProperty("transaction.timeout.ms", "900000")
                        .setRecordSerializer(KafkaRecordSerializationSchema.<String>builder()
                                .setTopic(args[1])
                                .setValueSerializationSchema(new SimpleStringSchema())
                                .build())
                        .build());
        job.execute();
    }
}
