package io.splashdam.pipeline.internal.metadata;

import io.splashdam.pipeline.PipelineException;
import java.util.Optional;

/** Marks the log of a preview. It has the progress of the sources but not that of the sinks, so a start would send all results again. */
public record PreviewMark() {
    public static final RecordType<PreviewMark> TYPE = RecordType.of("preview", PreviewMark.class);

    /** Returns the failure of a start, if the records are those of a preview. */
    public static Optional<PipelineException> refusal(Metadata stored, String pipelineId) {
        return stored.get(TYPE, RecordType.SINGLE)
                .map(mark -> new PipelineException(
                        PipelineException.Reason.CONFLICT,
                        "this is the log of a preview of pipeline " + pipelineId
                                + "; use the log on which the pipeline runs"));
    }
}
