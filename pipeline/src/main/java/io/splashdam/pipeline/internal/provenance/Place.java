package io.splashdam.pipeline.internal.provenance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.streams.engine.log.HostBroker;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records where a pipeline's log lives, so that a copy or a restored backup knows that it is one
 * (docs/internals/design/connectors.md). A renamed directory keeps its place. It is stored as JSON, so the names are
 * part of the format.
 *
 * <p>A fact that this process cannot know is empty. Only the process of a single embedded broker knows its directory. Host names
 * and device numbers are left out, because they change in containers.
 *
 * @param inode that of the data directory
 * @param born the time at which the data directory was created
 * @param copy distinguishes this log from all others with its records. It is empty in the log that was created first
 * @param systems those on which this log acts without leaving a record there
 * @param waiting those on which the original acts. This copy must not, until the user says so
 */
record Place(String clusterId, String inode, String born, String copy, Set<String> systems, Set<String> waiting) {
    static final RecordType<Place> TYPE = RecordType.of("place", Place.class);
    static final int COPY_CHARACTERS = 8;

    Place {
        systems = Collections.unmodifiableSet(new TreeSet<>(systems));
        waiting = Collections.unmodifiableSet(new TreeSet<>(waiting));
    }

    private Place(String clusterId, String inode, String born) {
        this(clusterId, inode, born, "", Set.of(), Set.of());
    }

    /** Returns this place after a start that acts on some systems. */
    Place actingOn(Set<String> present) {
        return new Place(clusterId, inode, born, copy, union(systems, present), waiting);
    }

    /** Returns this place after it has replaced the original. */
    Place accepted() {
        return new Place(clusterId, inode, born, copy, union(systems, waiting), Set.of());
    }

    private static Set<String> union(Set<String> some, Set<String> others) {
        return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
    }

    /** Returns the present place of a log. All instances compute the same {@link #copy}, so they need not agree on one. */
    static Place of(LogClient log, Optional<Place> recorded) {
        Place seen = seen(log);
        if (recorded.isEmpty()) {
            return seen;
        }
        Place before = recorded.get();
        if (seen.differsFrom(before)) {
            String copy = UUID.nameUUIDFromBytes(
                            (before.copy + seen.clusterId + " " + seen.inode + " " + seen.born).getBytes(UTF_8))
                    .toString();
            return new Place(
                    seen.clusterId,
                    seen.inode,
                    seen.born,
                    copy.substring(0, COPY_CHARACTERS),
                    Set.of(),
                    union(before.systems, before.waiting));
        }
        return new Place(
                either(before.clusterId, seen.clusterId),
                either(before.inode, seen.inode),
                either(before.born, seen.born),
                before.copy,
                before.systems,
                before.waiting);
    }

    private static Place seen(LogClient log) {
        HostBroker host = log.host();
        Path directory = host == null ? null : host.directoryOfSingleNode();
        if (directory == null) {
            return new Place(log.logId(), "", "");
        }
        try {
            BasicFileAttributes attributes = Files.readAttributes(directory, BasicFileAttributes.class);
            // If a file system has no time of creation, Java returns that of the last change.
            boolean knowsBirth = !attributes.creationTime().equals(attributes.lastModifiedTime());
            boolean hasInodes =
                    directory.getFileSystem().supportedFileAttributeViews().contains("unix");
            return new Place(
                    log.logId(),
                    hasInodes ? Files.getAttribute(directory, "unix:ino").toString() : "",
                    knowsBirth ? attributes.creationTime().toString() : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean differsFrom(Place other) {
        return differ(clusterId, other.clusterId) || differ(inode, other.inode) || differ(born, other.born);
    }

    private static boolean differ(String one, String other) {
        return !one.isEmpty() && !other.isEmpty() && !one.equals(other);
    }

    private static String either(String fact, String otherwise) {
        return fact.isEmpty() ? otherwise : fact;
    }
}
