package io.splashdam.streams.engine.watermark;

/** Has a watermark: a source partition, a writer before a repartition topic, or several of these. */
public interface WatermarkInput {
    /** The watermark of an input that has had no record. */
    long NONE = -1;

    /** Returns the time before which no more records are expected, apart from held ones. */
    long watermarkMs();

    /** Returns true if the other inputs need not wait for this one. */
    boolean isIdle();
}
