package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Records that {@code serve --recalculate} has done its work, so that a restart with the same command does not repeat it. Any
 * other start deletes the record. It is stored as JSON.
 *
 * @param options the options that ask for work without a change
 * @param fingerprints those of the parts, by their keys
 */
record ServiceOptions(String options, Map<String, String> fingerprints) {
    private static final RecordType<ServiceOptions> TYPE = RecordType.of("service-options", ServiceOptions.class);

    static ServiceOptions of(String options, Review review) {
        return new ServiceOptions(
                options, review.graph().parts().stream().collect(Collectors.toMap(Part::key, review::fingerprint)));
    }

    boolean isRecorded(PipelineRecords records) {
        return records.get(TYPE, RecordType.SINGLE).filter(this::equals).isPresent();
    }

    void record(PipelineRecords records) {
        records.put(TYPE, RecordType.SINGLE, this);
    }

    static void forget(PipelineRecords records) {
        records.delete(TYPE, RecordType.SINGLE);
    }
}
