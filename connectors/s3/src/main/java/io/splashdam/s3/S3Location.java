package io.splashdam.s3;

import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.DiskLocation;
import io.splashdam.broker.storage.FileStamp;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Upload;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * An object or a prefix in a bucket of S3.
 *
 * @param key has no slash at its end, and is empty for the whole bucket
 * @param version the version for which this location stands, or null for the present one
 * @param isListedFolder true if a listing has found objects below this key
 */
record S3Location(String bucket, String key, @Nullable FileStamp version, boolean isListedFolder)
        implements BucketLocation {
    private static final String SCHEME = "s3://";

    /** A larger object cannot be copied with one request. */
    private static final long MAX_COPIED_BYTES = 5L << 30;

    S3Location(String bucket, String key) {
        this(bucket, key, null, false);
    }

    static S3Location ofVersion(String bucket, S3Object listed) {
        return new S3Location(
                bucket,
                listed.key(),
                FileStamp.ofObject(listed.size(), listed.lastModified(), unquoted(listed.eTag())),
                false);
    }

    static S3Location ofFolder(String bucket, String key) {
        return new S3Location(bucket, key, null, true);
    }

    private static String unquoted(String tag) {
        return tag.replace("\"", "");
    }

    private static @Nullable String quoted(@Nullable String tag) {
        return tag == null ? null : '"' + tag + '"';
    }

    /** Returns the beginning of the keys below this location. */
    String prefix() {
        return key.isEmpty() ? "" : key + "/";
    }

    @Override
    public @Nullable Path diskPath() {
        return null;
    }

    @Override
    public String name() {
        return key.isEmpty() ? bucket : key.substring(key.lastIndexOf('/') + 1);
    }

    @Override
    public Location parent() {
        return new S3Location(bucket, key.substring(0, Math.max(0, key.lastIndexOf('/'))));
    }

    @Override
    public BucketLocation resolve(String relative) {
        return new S3Location(bucket, prefix() + relative);
    }

    @Override
    public Location parse(String text) {
        if (!text.startsWith(SCHEME)) {
            // The source has read files on a disk before.
            return new DiskLocation(Path.of(text));
        }
        String[] names = text.substring(SCHEME.length()).split("/", 2);
        return new S3Location(names[0], names.length == 1 ? "" : names[1]);
    }

    @Override
    public String normalized() {
        return toString();
    }

    @Override
    public @Nullable String relativeTo(Location folder) {
        if (!(folder instanceof S3Location outer) || !outer.bucket.equals(bucket)) {
            return null;
        }
        if (key.equals(outer.key)) {
            return "";
        }
        return key.startsWith(outer.prefix()) ? key.substring(outer.prefix().length()) : null;
    }

    @Override
    public boolean isFolder() throws IOException {
        if (isListedFolder || version != null) {
            return isListedFolder;
        }
        // A page may be empty although objects follow, for example after many delete markers.
        ListObjectsV2Response page = firstKeys(1, null);
        while (!key.isEmpty() && page.contents().isEmpty() && page.nextContinuationToken() != null) {
            page = firstKeys(null, page.nextContinuationToken());
        }
        return key.isEmpty() || !page.contents().isEmpty();
    }

    private ListObjectsV2Response firstKeys(@Nullable Integer count, @Nullable String token) throws IOException {
        return Server.call(
                this,
                s3 -> s3.listObjectsV2(request ->
                        request.bucket(bucket).prefix(prefix()).maxKeys(count).continuationToken(token)));
    }

    @Override
    public @Nullable FileStamp stamp() throws IOException {
        if (isListedFolder || version != null) {
            return version;
        }
        try {
            HeadObjectResponse head = head();
            return FileStamp.ofObject(head.contentLength(), head.lastModified(), unquoted(head.eTag()));
        } catch (Server.Gone e) {
            return null;
        }
    }

    private HeadObjectResponse head() throws IOException {
        if (key.isEmpty()) {
            throw new Server.Gone(this);
        }
        return Server.call(
                this, s3 -> s3.headObject(request -> request.bucket(bucket).key(key)));
    }

    private FileStamp existingStamp() throws IOException {
        FileStamp stamp = stamp();
        if (stamp == null) {
            throw new Server.Gone(this);
        }
        return stamp;
    }

    @Override
    public long writtenMs() throws IOException {
        return head().lastModified().toEpochMilli();
    }

    @Override
    public Optional<BucketLocation> find() throws IOException {
        FileStamp stamp = stamp();
        return stamp == null ? Optional.empty() : Optional.of(new S3Location(bucket, key, stamp, false));
    }

    @Override
    public List<Location> list(int maxDepth, Predicate<Location> isEntered) throws IOException {
        return new Listing(this, maxDepth, isEntered).run();
    }

    /** Needs one request, so that it cannot miss an object that is being replaced. */
    @Override
    public byte @Nullable [] read() throws IOException {
        try {
            return Server.call(
                            this,
                            s3 -> s3.getObjectAsBytes(request -> request.bucket(bucket)
                                    .key(key)
                                    .ifMatch(version == null ? null : quoted(version.version()))))
                    .asByteArrayUnsafe();
        } catch (Server.Gone e) {
            return null;
        }
    }

    @Override
    public SeekableByteChannel open() throws IOException {
        return new ObjectReader(this, existingStamp());
    }

    /** Returns a range of one version. */
    byte[] fetch(String tag, long from, int length) throws IOException {
        byte[] bytes = new byte[length];
        String range = "bytes=" + from + "-" + (from + length - 1);
        String found = Server.call(
                this,
                s3 -> s3.getObject(
                        request -> request.bucket(bucket)
                                .key(key)
                                .ifMatch(quoted(tag))
                                .range(range),
                        (response, body) -> {
                            boolean isVersion = unquoted(response.eTag()).equals(tag);
                            if (isVersion && body.readNBytes(bytes, 0, length) < length) {
                                throw new EOFException("the response has ended early");
                            }
                            return unquoted(response.eTag());
                        }));
        // Not every server supports If-Match for reads.
        if (!found.equals(tag)) {
            throw new Server.Gone(this);
        }
        return bytes;
    }

    @Override
    public FileChannel openOnDisk() throws IOException {
        FileChannel copy = DiskLocation.openTemporaryFile();
        try (InputStream content = newInputStream()) {
            content.transferTo(Channels.newOutputStream(copy));
            return copy.position(0);
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    @Override
    public Upload create() {
        return new ObjectUpload(this);
    }

    @Override
    public Optional<String> writeIf(@Nullable String expected, byte[] content) throws IOException {
        try {
            return Optional.of(unquoted(Server.call(
                            this,
                            s3 -> s3.putObject(
                                    request -> request.bucket(bucket)
                                            .key(key)
                                            .contentMD5(ObjectUpload.md5Of(content, content.length))
                                            .ifMatch(quoted(expected))
                                            .ifNoneMatch(expected == null ? "*" : null),
                                    ObjectUpload.bodyOf(content, content.length)))
                    .eTag()));
        } catch (Server.Gone e) {
            return Optional.empty();
        }
    }

    @Override
    public void copyTo(Location target) throws IOException {
        FileStamp stamp = existingStamp();
        if (target instanceof S3Location to && stamp.size() <= MAX_COPIED_BYTES) {
            callIfPresent(
                    stamp,
                    (s3, tag) -> s3.copyObject(request -> request.sourceBucket(bucket)
                            .sourceKey(key)
                            .copySourceIfMatch(tag)
                            .destinationBucket(to.bucket)
                            .destinationKey(to.key)));
        } else {
            BucketLocation.super.copyTo(target);
        }
    }

    @Override
    public void moveTo(Location target) throws IOException {
        S3Location moved = new S3Location(bucket, key, existingStamp(), false);
        moved.copyTo(target);
        moved.delete();
    }

    @Override
    public void delete() throws IOException {
        try {
            if (version != null) {
                callIfPresent(version, this::delete);
            } else if (!isListedFolder) {
                Server.call(this, s3 -> delete(s3, null));
            }
        } catch (Server.Gone e) {
            // Another version stays.
        }
    }

    private Object delete(S3Client s3, @Nullable String tag) {
        return s3.deleteObject(request -> request.bucket(bucket).key(key).ifMatch(tag));
    }

    private interface ConditionalRequest {
        /** @param tag the expected ETag, or null for any */
        Object send(S3Client s3, @Nullable String tag);
    }

    /** Sends a request on the condition that the object has a version. */
    private void callIfPresent(FileStamp expected, ConditionalRequest request) throws IOException {
        try {
            Server.call(this, s3 -> request.send(s3, quoted(expected.version())));
        } catch (Server.Gone e) {
            // SeaweedFS 4.18 refuses the right ETag of an object that was uploaded in parts.
            if (!expected.isSameVersion(new S3Location(bucket, key).stamp())) {
                throw e;
            }
            Server.call(this, s3 -> request.send(s3, null));
        }
    }

    @Override
    public void force() {}

    @Override
    public String toString() {
        return SCHEME + bucket + (key.isEmpty() ? "" : "/" + key);
    }
}
