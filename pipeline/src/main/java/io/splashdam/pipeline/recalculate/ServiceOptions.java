package io.splashdam.pipeline.recalculate;

import io.splashdam.pipeline.definition.Part;
import io.splashdam.pipeline.provenance.ProvenanceLog;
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
    private static final String KEY = "replay/service-options";

    static ServiceOptions of(String options, Review review) {
        return new ServiceOptions(
                options, review.graph.parts().stream().collect(Collectors.toMap(Part::key, review::fingerprint)));
    }

    boolean isRecorded(ProvenanceLog log) {
        return log.value(KEY, ServiceOptions.class).filter(this::equals).isPresent();
    }

    void record(ProvenanceLog log) {
        log.put(KEY, this);
    }

    static void forget(ProvenanceLog log) {
        log.delete(KEY);
    }
}
