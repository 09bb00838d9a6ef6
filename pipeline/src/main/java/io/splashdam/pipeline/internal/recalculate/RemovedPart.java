package io.splashdam.pipeline.internal.recalculate;

import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.provenance.Provenance;

/** Holds the stored entry of a part that is no longer in the pipeline, with its {@link Part#key}. */
record RemovedPart(String key, Provenance entry) {
    boolean is(Part.Kind kind) {
        return key.startsWith(kind.keyPrefix());
    }

    String id() {
        return key.substring(key.indexOf(' ') + 1);
    }

    String group(String pipelineId) {
        return is(Part.Kind.APPLICATION) ? id() : pipelineId + "-" + id();
    }
}
