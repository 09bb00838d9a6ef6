package io.splashdam.perf.kafka.scale;

/**
 * Describes a load whose requests contain one batch each, and go to the partitions and connections in turn.
 *
 * @param recordBytes the size of a value; the records have no keys
 * @param requestsPerS the rate at which latency is measured
 */
public record RequestShape(
        int partitions, int connections, int recordBytes, int recordsPerRequest, double requestsPerS) {}
