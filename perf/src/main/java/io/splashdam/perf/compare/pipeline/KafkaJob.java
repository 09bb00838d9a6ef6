package io.splashdam.perf.compare.pipeline;

/** Lists the pipelines that have a twin for Kafka Streams. */
enum KafkaJob {
    SUMS(RevenueJob.WITHOUT_WINDOWS, "orders", "StreamsSums"),
    DELAYS(new DelaysJob(), "flights", "io.splashdam.samples.delays.StreamsDelays");

    private static final int PARTITIONS_OF_DEMO = 12;

    final PipelineJob pipeline;

    /** The topic of the events. */
    final String input;

    /** The main class of the twin, which is a resource. */
    final String twin;

    KafkaJob(PipelineJob pipeline, String input, String twin) {
        this.pipeline = pipeline;
        this.input = input;
        this.twin = twin;
    }

    String twinSource() {
        return twin.substring(twin.lastIndexOf('.') + 1) + ".java";
    }

    /** Returns the partitions of the input. The first pipeline declares none, and gets one for each instance. */
    int partitions(int instances) {
        return switch (this) {
            case SUMS -> instances;
            case DELAYS -> PARTITIONS_OF_DEMO;
        };
    }
}
