package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.JavaProgram;
import io.splashdam.perf.cluster.Peer;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.topology.StreamsLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Holds a compiled pipeline and its twin for Kafka Streams, and provides the arguments of {@code java} that run them. */
record KafkaPrograms(PipelineJob job, String splashdamClassPath, String twinClassPath) {
    /** Downloads Kafka Streams unless it is in the cache, and compiles the programs. */
    static KafkaPrograms prepare(KafkaJob job, Bench bench) throws IOException {
        List<String> ours = Stream.ofNullable(job.pipeline.splashdamSource()).toList();
        // The twin uses the classes of our program for its records.
        List<String> twin = new ArrayList<>(ours);
        twin.addAll(List.of("StreamsJob.java", job.twinSource()));
        List<Path> twinJars = StreamsLibrary.withOurSerdes(bench.jars().apply(Peer.KAFKA_STREAMS));
        return new KafkaPrograms(
                job.pipeline,
                Programs.compile(ours, JavaProgram.classPath(), bench.workspace()),
                Programs.compile(twin, twinJars, bench.workspace()));
    }

    List<String> splashdam(List<String> program) {
        return Programs.arguments(job, splashdamClassPath, program);
    }

    List<String> twin(List<String> program) {
        return Programs.arguments(job, twinClassPath, program);
    }
}
