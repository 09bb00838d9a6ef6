package io.splashdam.s3;

import io.splashdam.broker.storage.Upload;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;

/** Writes an object with one request, or in parts if it is large. Owned by one thread. */
final class ObjectUpload extends Upload {
    /** An object has at most 10,000 parts, so this allows 156 GiB. */
    static final int PART_BYTES = 16 << 20;

    private final S3Location object;
    private final List<CompletedPart> parts = new ArrayList<>();
    private byte[] buffer = new byte[0];
    private int filled;

    /** The id of a multipart upload that has been begun and not completed. */
    private @Nullable String uploadId;

    ObjectUpload(S3Location object) {
        this.object = object;
    }

    static RequestBody bodyOf(byte[] bytes, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes, 0, length), length, "application/octet-stream");
    }

    /** Object Lock requires a checksum of each upload. This is the one that all servers know. */
    static String md5Of(byte[] bytes, int length) {
        try {
            MessageDigest md5 = MessageDigest.getInstance("MD5");
            md5.update(bytes, 0, length);
            return Base64.getEncoder().encodeToString(md5.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected the JDK to support MD5, but it does not", e);
        }
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (filled == PART_BYTES) {
                sendPart();
            }
            int count = Math.min(length - done, PART_BYTES - filled);
            if (filled + count > buffer.length) {
                buffer = Arrays.copyOf(buffer, Math.min(PART_BYTES, Math.max(filled + count, 2 * buffer.length)));
            }
            System.arraycopy(bytes, from + done, buffer, filled, count);
            filled += count;
            done += count;
        }
    }

    private void sendPart() throws IOException {
        if (uploadId == null) {
            uploadId = Server.call(
                            object,
                            s3 -> s3.createMultipartUpload(
                                    request -> request.bucket(object.bucket()).key(object.key())))
                    .uploadId();
        }
        int number = parts.size() + 1;
        String tag = Server.call(
                        object,
                        s3 -> s3.uploadPart(
                                request -> request.bucket(object.bucket())
                                        .key(object.key())
                                        .uploadId(uploadId)
                                        .partNumber(number)
                                        .contentMD5(md5Of(buffer, filled)),
                                bodyOf(buffer, filled)))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        filled = 0;
    }

    @Override
    public void publish() throws IOException {
        if (uploadId == null) {
            Server.call(
                    object,
                    s3 -> s3.putObject(
                            request -> request.bucket(object.bucket())
                                    .key(object.key())
                                    .contentMD5(md5Of(buffer, filled)),
                            bodyOf(buffer, filled)));
            return;
        }
        sendPart();
        Server.call(
                object,
                s3 -> s3.completeMultipartUpload(request -> request.bucket(object.bucket())
                        .key(object.key())
                        .uploadId(uploadId)
                        .multipartUpload(all -> all.parts(parts))));
        uploadId = null;
    }

    @Override
    public void close() throws IOException {
        String unfinished = uploadId;
        uploadId = null;
        if (unfinished != null) {
            Server.call(
                    object,
                    s3 -> s3.abortMultipartUpload(request ->
                            request.bucket(object.bucket()).key(object.key()).uploadId(unfinished)));
        }
    }
}
