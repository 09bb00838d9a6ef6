package io.splashdam.streams;

import java.util.Map;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Sensor;

/**
 * Adds sensors to the metrics of an application (KIP-444). They appear in {@link KafkaStreams#metrics} and in the
 * {@code metric.reporters}, by default in JMX under {@code kafka.streams}.
 *
 * <p>Thread-safe.
 */
public interface StreamsMetrics {

    /** Returns a read-only view of the application's metrics, without those of its clients. */
    Map<MetricName, ? extends Metric> metrics();

    /**
     * Returns a sensor like {@link #addRateTotalSensor}, which also has the metrics {@code OPERATION-latency-avg} and
     * {@code OPERATION-latency-max} of the recorded values.
     */
    Sensor addLatencyRateTotalSensor(
            String scopeName,
            String entityName,
            String operationName,
            Sensor.RecordingLevel recordingLevel,
            String... tags);

    /**
     * Returns a sensor whose metrics {@code OPERATION-rate} (per second) and {@code OPERATION-total} count its
     * recordings. Their group is {@code stream-SCOPE-metrics}. Their tags are {@code thread-id} with the name of the
     * calling thread, {@code SCOPE-id} with the entity, and the given ones.
     *
     * @param tags names and values in turns
     * @throws IllegalArgumentException if a tag has no value
     */
    Sensor addRateTotalSensor(
            String scopeName,
            String entityName,
            String operationName,
            Sensor.RecordingLevel recordingLevel,
            String... tags);

    /** Returns the sensor of this name. A new one has no metrics. */
    Sensor addSensor(String name, Sensor.RecordingLevel recordingLevel);

    /** Returns the sensor of this name. A new one has no metrics, and passes its recordings on to its parents. */
    Sensor addSensor(String name, Sensor.RecordingLevel recordingLevel, Sensor... parents);

    /** Removes a sensor, its children and their metrics. */
    void removeSensor(Sensor sensor);
}
