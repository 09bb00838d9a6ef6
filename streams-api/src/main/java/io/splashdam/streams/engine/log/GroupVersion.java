package io.splashdam.streams.engine.log;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Says which members may be in one group. The digest is a part of the name of the group's protocol, as in
 * {@code splashdam.3f9a01c27be4}. A coordinator refuses a member that shares no protocol with its group.
 *
 * @param digest empty for a member that offers only the protocol without a digest
 * @param joinsUnversioned true if the member offers that protocol too, because the present members have no digest
 */
public record GroupVersion(String digest, boolean joinsUnversioned) {
    public static final GroupVersion NONE = new GroupVersion("", true);

    /** Begins the names of all protocols of this library. */
    private static final String PREFIX = "splashdam";

    private static final char SEPARATOR = '.';
    private static final int DIGEST_BYTES = 6;

    /** Returns the version of what a text describes. */
    public static GroupVersion of(String description) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(description.getBytes(StandardCharsets.UTF_8));
            return new GroupVersion(HexFormat.of().formatHex(hash, 0, DIGEST_BYTES), false);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-256, but this one does not", e);
        }
    }

    /** Returns the name of a protocol with this digest. */
    public String protocol(String unversioned) {
        return unversioned + SEPARATOR + digest;
    }

    /** Returns true for a protocol of this library that has no digest. */
    public static boolean isUnversioned(String protocol) {
        return protocol.startsWith(PREFIX) && protocol.indexOf(SEPARATOR) < 0;
    }

    /** Returns true for a protocol of this library that a member with this version does not offer. */
    public boolean isExcludedBy(String protocol) {
        return isUnversioned(protocol)
                ? !joinsUnversioned
                : protocol.startsWith(PREFIX) && !protocol.endsWith(SEPARATOR + digest);
    }
}
