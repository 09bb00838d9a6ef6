package io.splashdam.broker.storage;

import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A location in a bucket. A bucket has neither locks nor appends, but it has conditional writes. Immutable. */
public interface BucketLocation extends Location {
    @Override
    BucketLocation resolve(String relative);

    /** Returns the present version of this object, as a listing would, unless there is none. */
    Optional<BucketLocation> find() throws IOException;

    /**
     * Writes a small object if it still has a version.
     *
     * @param version the expected {@link FileStamp#version}, or null if the object must not exist
     * @return the new version. It is absent if the object had another version, which can be the result of this very call if a
     *     response was lost
     */
    Optional<String> writeIf(@Nullable String version, byte[] content) throws IOException;

    /** Creates locations. The module {@code splashdam-s3} provides this service. */
    interface Factory {
        /** @param key has no slash at its beginning or end, and is empty for the whole bucket */
        BucketLocation locate(String bucket, String key);
    }
}
