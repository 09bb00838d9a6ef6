package io.splashdam.s3;

import io.splashdam.broker.storage.BucketLocation;

/** Provides the locations of the scheme {@code s3}. */
public final class S3Locations implements BucketLocation.Factory {
    @Override
    public BucketLocation locate(String bucket, String key) {
        if (!bucket.matches("[a-zA-Z0-9._-]{3,255}")) {
            throw new IllegalArgumentException("s3://" + bucket
                    + " is not the name of a bucket; expected at least three letters, digits, dots or hyphens");
        }
        return new S3Location(bucket, key);
    }
}
