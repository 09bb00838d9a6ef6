package io.splashdam.s3;

import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Turns the flat keys below a prefix into files and folders. An instance serves one call. */
final class Listing {
    private final S3Location root;
    private final int maxDepth;
    private final Predicate<Location> isEntered;
    private final List<Location> found = new ArrayList<>();

    /** Says for each folder that has been found whether its content is listed. */
    private final Map<String, Boolean> folders = new HashMap<>();

    Listing(S3Location root, int maxDepth, Predicate<Location> isEntered) {
        this.root = root;
        this.maxDepth = maxDepth;
        this.isEntered = isEntered;
    }

    /** Needs one request for 1,000 objects, however many folders they are in. */
    List<Location> run() throws IOException {
        String token = null;
        do {
            ListObjectsV2Response page = page(token);
            for (CommonPrefix folder : page.commonPrefixes()) {
                addFolders(folder.prefix());
            }
            for (S3Object object : page.contents()) {
                // Consoles create an empty object whose key ends in a slash, to show a folder.
                if (addFolders(object.key()) && !object.key().endsWith("/")) {
                    found.add(S3Location.ofVersion(root.bucket(), object));
                }
            }
            token = Boolean.TRUE.equals(page.isTruncated()) ? page.nextContinuationToken() : null;
        } while (token != null);
        return found;
    }

    private ListObjectsV2Response page(@Nullable String token) throws IOException {
        return Server.call(
                root,
                s3 -> s3.listObjectsV2(request -> request.bucket(root.bucket())
                        .prefix(root.prefix())
                        .delimiter(maxDepth == 1 ? "/" : null)
                        .continuationToken(token)));
    }

    /** Adds the folders of a key. Returns true if all of them are entered. */
    private boolean addFolders(String key) {
        int depth = 1;
        for (int slash = key.indexOf('/', root.prefix().length()); slash >= 0; slash = key.indexOf('/', slash + 1)) {
            boolean mayBeEntered = depth++ < maxDepth;
            if (!folders.computeIfAbsent(key.substring(0, slash), folder -> addFolder(folder, mayBeEntered))) {
                return false;
            }
        }
        return true;
    }

    private boolean addFolder(String key, boolean mayBeEntered) {
        Location folder = S3Location.ofFolder(root.bucket(), key);
        found.add(folder);
        return mayBeEntered && isEntered.test(folder);
    }
}
