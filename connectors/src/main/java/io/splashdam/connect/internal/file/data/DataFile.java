package io.splashdam.connect.internal.file.data;

import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import java.io.IOException;

/**
 * A selected file as a listing has found it.
 *
 * @param name the path as the offsets and messages have it. It is relative if the user's path is
 * @param quietMs for how long the file has been unchanged, at least
 * @param ageMs for how long the source has been finding a file with this name
 */
record DataFile(String name, Location location, FileStamp stamp, long quietMs, long ageMs) {
    long size() {
        return stamp.size();
    }

    /** Returns true if the file was changed so recently that another edit may leave its stamp as it is. Git calls this racy. */
    boolean isRacy() {
        return quietMs < stamp.granularityMs();
    }

    /** Returns true if the file has another stamp now, or is gone. A listed object does not change, but its reads can fail. */
    boolean hasChanged() throws IOException {
        return !stamp.isSameVersion(location.stamp());
    }
}
