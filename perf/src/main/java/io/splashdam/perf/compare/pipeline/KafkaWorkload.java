package io.splashdam.perf.compare.pipeline;

import java.util.List;
import java.util.stream.Stream;

/** Compares one pipeline with Kafka Streams, for one number of instances. */
record KafkaWorkload(KafkaJob job, int instances) {
    /** All workloads, in the order in which they run. */
    static final List<KafkaWorkload> ALL = Stream.of(KafkaJob.values())
            .flatMap(job -> Stream.of(new KafkaWorkload(job, 1), new KafkaWorkload(job, 2)))
            .toList();

    /** Returns a name such as {@code kafka-sums-2}. */
    String name() {
        return "kafka-" + job.pipeline.id() + "-" + instances;
    }

    String title() {
        return job.pipeline.title() + ", " + (instances == 1 ? "one instance" : instances + " instances");
    }

    boolean isSelectedBy(String word) {
        return PipelineWorkload.selects(word, name());
    }

    int partitions() {
        return job.partitions(instances);
    }

    /** Returns the main class and the arguments of an instance of Splashdam's program. Instances count from 1. */
    List<String> splashdamProgram(String bootstrap, String id, int instance) {
        return Stream.concat(
                        job.pipeline.splashdamProgram().stream(),
                        Stream.of(
                                "--bootstrap=" + bootstrap,
                                "--set=application.id=" + id,
                                "--set=state.dir=state-" + instance,
                                "--set=topic." + job.input + ".partitions=" + partitions()))
                .toList();
    }

    /** Returns the same for the twin. */
    List<String> twinProgram(String bootstrap, String id, int instance) {
        return Stream.of(job.twin, bootstrap, id, partitions(), instance, instances)
                .map(String::valueOf)
                .toList();
    }
}
