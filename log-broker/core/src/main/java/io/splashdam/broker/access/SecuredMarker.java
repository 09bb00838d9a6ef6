package io.splashdam.broker.access;

import io.splashdam.broker.config.AuthenticationConfig;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.broker.log.disk.DirectoryUnusableException;
import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.LogFiles;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Records that a data directory has run with {@code security.required}. Backups contain this marker but no private keys, so
 * a restored broker must not silently serve everyone.
 */
public final class SecuredMarker {
    public static final String FILE = "secured";

    private SecuredMarker() {}

    /** Fails if the directory is or was secured, and the settings do not say whether it still is. */
    public static void check(Disk disk, AuthenticationConfig config) throws IOException {
        if (!config.hasExplicitRequirement() && (disk.exists(FILE) || disk.exists(SecurityDirectory.SETTINGS))) {
            throw new DirectoryUnusableException(
                    "data=" + disk + " was secured, but the settings of " + SecurityDirectory.SETTINGS
                            + " are missing: put that directory back, run splashdam secure, or set security.required=false");
        }
    }

    /** Creates or deletes the marker. The directory must be locked. */
    public static void update(Disk disk, AuthenticationConfig config) throws IOException {
        if (config.isRequired() == disk.exists(FILE)) {
            return;
        }
        if (config.isRequired()) {
            LogFiles.replace(disk, FILE, ByteBuffer.allocate(0));
        } else {
            disk.delete(FILE);
        }
        disk.forceDirectory("");
    }
}
