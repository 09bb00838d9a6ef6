package io.splashdam.spring;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Holds the settings below {@code splashdam}. Editors show the descriptions of the components, so these are plain text.
 *
 * @param enabled Whether a bean of PipelineBuilder is run.
 * @param threads Number of stream threads of each application.
 * @param stateDir Directory of the state stores. By default, it is in the directory of an embedded broker, and otherwise splashdam-streams.
 * @param replicationFactor Replicas of the topics that the pipeline creates on a cluster. By default, the brokers decide.
 * @param keepInput How long the input topics that the pipeline creates keep their records, such as 90d or 12h. By default, there is no limit.
 * @param schemaRegistryUrl Address of a schema registry. By default, it is the schema.registry.url of spring.kafka.properties, or else the registry of the embedded broker.
 * @param console Address of the web console as HOST:PORT, or off. By default, it is 127.0.0.1:9644 or a free port.
 * @param recalculate Whether the start recalculates the results that an edit has made outdated.
 * @param exitOnFailure Whether the process exits if the pipeline stops after its start. A failure that only pauses a part never ends the process.
 * @param embedded Settings of the broker that runs in this process if there is no cluster.
 * @param properties Any key of a pipeline, such as processing.guarantee or topic.orders.partitions.
 */
@ConfigurationProperties(prefix = "splashdam", ignoreUnknownFields = false)
record SplashdamProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable Integer threads,
        @Nullable String stateDir,
        @Nullable Integer replicationFactor,
        @Nullable String keepInput,
        @Nullable String schemaRegistryUrl,
        @Nullable String console,
        @DefaultValue("false") boolean recalculate,
        @DefaultValue("true") boolean exitOnFailure,
        @DefaultValue Embedded embedded,
        @DefaultValue Map<String, String> properties) {

    /**
     * Holds the settings of the embedded broker.
     *
     * @param directory Data directory of the embedded broker. By default, it is the id of the pipeline followed by -data.
     * @param port Port on 127.0.0.1 at which the embedded broker accepts Kafka clients. By default, only Spring's own clients get a free one.
     * @param schemas Address of the embedded schema registry as HOST:PORT. By default, it has a free port on 127.0.0.1.
     * @param properties Any setting of the embedded broker, such as num.partitions.
     */
    record Embedded(
            @Nullable String directory,
            @Nullable Integer port,
            @Nullable String schemas,
            @DefaultValue Map<String, String> properties) {}
}
