package io.splashdam.broker.backup.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;

/**
 * One step of a backup, as the command sends it to a broker. The response is its result, or the text of a failure.
 *
 * <pre>
 *  request    step (1)  session (8)  position (8)  path
 * </pre>
 */
record BackupRequest(Step step, long session, long position, String path) {
    /** The ordinals are sent, so new steps come last. */
    enum Step {
        /** Suspends the removal of segments. */
        OPEN,
        /** Stops all appends, and records the ends of the logs. Returns a {@link ClusterView}. */
        PAUSE,
        /** Fails if the pause has ended by itself. */
        RESUME,
        /** Links the files, and lets the removal continue. Returns a manifest with digests in place of checksums. */
        LINK,
        /** Returns bytes of a file from the position on. */
        READ,
        /** Returns the CRC-32C of a file. */
        CHECKSUM,
        /** Keeps the session from expiring. */
        RENEW,
        /** Deletes the links. */
        CLOSE
    }

    byte[] encode() {
        byte[] name = path.getBytes(UTF_8);
        return ByteBuffer.allocate(1 + 8 + 8 + name.length)
                .put((byte) step.ordinal())
                .putLong(session)
                .putLong(position)
                .put(name)
                .array();
    }

    static BackupRequest decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new BackupRequest(
                Step.values()[in.get()],
                in.getLong(),
                in.getLong(),
                UTF_8.decode(in).toString());
    }
}
