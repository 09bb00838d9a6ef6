package io.splashdam.console.read;

/**
 * Describes offsets that could not be read.
 *
 * @param to the offset after the last one, or -1 if the offsets of the partition are unknown
 */
public record Gap(int partition, long from, long to, String reason) {
    /** The reason for offsets below the log start offset. */
    public static final String DELETED = "the messages have been deleted";
}
