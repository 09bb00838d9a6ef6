package io.splashdam.pipeline.reset;

/** The kind of a {@link ResetStage}. Javadoc 17 fails if a record beside the public API has a public nested type. */
public enum StageKind {
    SOURCE,
    APPLICATION,
    SINK
}
