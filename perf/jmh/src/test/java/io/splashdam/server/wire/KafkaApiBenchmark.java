package io.splashdam.server.wire;

import io.splashdam.perf.jmh.FirstCall;
import org.apache.kafka.common.message.ApiMessageType;
import org.openjdk.jmh.annotations.Benchmark;

/** Looks up the first API after a start. */
public class KafkaApiBenchmark extends FirstCall {
    @Benchmark
    public Object ownTable() {
        return KafkaApi.of((short) 18);
    }

    @Benchmark
    public Object plainGeneratedTable() {
        return ApiMessageType.fromApiKey((short) 18);
    }
}
