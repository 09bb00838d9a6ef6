package io.splashdam.broker.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.backup.BackupException.Reason;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** The prefix of a backup that is being written. The latest command that has written the object {@code .incomplete} may publish it. */
final class BucketTarget implements BackupTarget {
    private final BucketLocation folder;
    private final Location marker;
    private final byte[] claim = UUID.randomUUID().toString().getBytes(UTF_8);

    BucketTarget(BucketLocation folder) throws IOException {
        this.folder = folder;
        this.marker = folder.resolve(INCOMPLETE);
        boolean isInterrupted =
                marker.isFile() && !folder.resolve(Manifest.NAME).isFile();
        if (!isInterrupted && !objects().isEmpty()) {
            throw new BackupException(
                    Reason.CONFLICT, folder + " exists and is not empty: choose a new prefix for each backup");
        }
        marker.write(claim);
    }

    private List<Location> objects() throws IOException {
        List<Location> objects = new ArrayList<>();
        for (Location each : folder.list(Location.ANY_DEPTH, any -> true)) {
            if (each.isFile()) {
                objects.add(each);
            }
        }
        return objects;
    }

    @Override
    public Location folder() {
        return folder;
    }

    @Override
    public void retain(List<BackupFile> files) throws IOException {
        if (!Arrays.equals(marker.read(), claim)) {
            throw new BackupException(
                    Reason.CONFLICT,
                    "another backup to " + folder + " has been started: choose a new prefix for each backup");
        }
        Set<String> kept = new HashSet<>(Set.of(INCOMPLETE));
        files.forEach(file -> kept.add(file.path()));
        for (Location each : objects()) {
            if (!kept.contains(each.relativeTo(folder))) {
                each.delete();
            }
        }
    }

    @Override
    public void discard() {
        // The bucket may be unavailable. The next backup to this prefix deletes the objects.
    }

    @Override
    public Summary publish(Manifest manifest) throws IOException {
        retain(manifest.files());
        folder.resolve(Manifest.NAME).write(manifest.encode());
        marker.delete();
        return Summary.of(manifest);
    }

    @Override
    public void close() {}
}
