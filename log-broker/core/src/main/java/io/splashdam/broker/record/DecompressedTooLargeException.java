package io.splashdam.broker.record;

/** Thrown if a compressed batch has more bytes when decompressed than its reader may hold in memory. */
public final class DecompressedTooLargeException extends MalformedBatchException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception whose message names the limit and explains how to raise it. */
    public DecompressedTooLargeException(int limitBytes) {
        super("Expected a batch of at most " + limitBytes
                + " bytes when decompressed, but it is larger. Send smaller batches, or raise max.decompressed.message.bytes and the"
                + " broker's heap, of which a batch may take an eighth");
    }
}
