package io.splashdam.broker.simulation;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.DiskSpace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of Windows to another disk. Names ignore case, and some characters are forbidden. An open file can be renamed, but
 * neither replaced nor deleted, and its directory cannot be renamed. Thread-safe.
 *
 * <p>This is stricter than NTFS on a current Windows, which can delete a file that Java has opened as a channel.
 */
public final class WindowsDisk implements Disk {
    private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"|?*\\\\\\x00-\\x1f]|[. ](/|$)");

    private final Disk disk;
    private final List<OpenFile> open = new ArrayList<>();
    private final List<String> refusals = new ArrayList<>();

    public WindowsDisk(Disk disk) {
        this.disk = disk;
    }

    /** Forgets the open files, because their process has ended. */
    public synchronized void endProcess() {
        open.clear();
    }

    /** Returns the operations that have failed because of an open file, such as {@code replace metadata/metadata.log}. */
    public synchronized List<String> refusals() {
        return List.copyOf(refusals);
    }

    /** Returns the path with the spelling of the names that exist. */
    private String stored(String path) {
        if (FORBIDDEN.matcher(path).find()) {
            throw new InvalidPathException(path, "Windows forbids this name");
        }
        if (path.isEmpty() || disk.exists(path)) {
            return path;
        }
        String parent = stored(SimulatedDisk.parent(path));
        String name = path.substring(path.lastIndexOf('/') + 1);
        try {
            return (parent.isEmpty() ? "" : parent + '/')
                    + disk.list(parent).stream()
                            .filter(name::equalsIgnoreCase)
                            .findFirst()
                            .orElse(name);
        } catch (IOException e) {
            throw new AssertionError("Expected to list " + parent, e);
        }
    }

    private void refuseIfOpen(String operation, Predicate<String> isAffected) throws AccessDeniedException {
        if (open.stream().anyMatch(file -> isAffected.test(file.path))) {
            refusals.add(operation);
            throw new AccessDeniedException(operation);
        }
    }

    @Override
    public synchronized DiskFile open(String path) throws IOException {
        return new OpenFile(stored(path), disk.open(stored(path)));
    }

    @Override
    public synchronized @Nullable DiskFile openDirect(String path) {
        DiskFile file = disk.openDirect(stored(path));
        return file == null ? null : new OpenFile(stored(path), file);
    }

    @Override
    public boolean exists(String path) {
        return disk.exists(stored(path));
    }

    @Override
    public long size(String path) throws IOException {
        return disk.size(stored(path));
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return disk.list(stored(directory));
    }

    @Override
    public void createDirectories(String path) throws IOException {
        disk.createDirectories(stored(path));
    }

    @Override
    public synchronized void delete(String path) throws IOException {
        refuseIfOpen("delete " + path, stored(path)::equals);
        disk.delete(stored(path));
    }

    @Override
    public synchronized void deleteTree(String directory) throws IOException {
        String tree = stored(directory);
        refuseIfOpen("delete the directory " + tree, file -> file.startsWith(tree + '/'));
        disk.deleteTree(tree);
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        String source = stored(from);
        String target = stored(to);
        refuseIfOpen("rename the directory " + source, file -> file.startsWith(source + '/'));
        refuseIfOpen("replace " + target, target::equals);
        disk.rename(source, target);
        open.stream().filter(file -> file.path.equals(source)).forEach(file -> file.path = target);
    }

    /** Assumes that NTFS keeps the names by itself. {@code WindowsTest} shows that the real disk opens no directory. */
    @Override
    public void forceDirectory(String path) throws IOException {
        disk.forceDirectory(stored(path));
    }

    @Override
    public AutoCloseable lock(String path) throws IOException {
        return disk.lock(stored(path));
    }

    @Override
    public @Nullable Path root() {
        return disk.root();
    }

    @Override
    public DiskSpace space() throws IOException {
        return disk.space();
    }

    @Override
    public long usableBytes() {
        return disk.usableBytes();
    }

    @Override
    public boolean isDurable() {
        return disk.isDurable();
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }

    @Override
    public String toString() {
        return disk.toString();
    }

    private final class OpenFile implements DiskFile {
        private final DiskFile file;
        private String path;

        OpenFile(String path, DiskFile file) {
            this.path = path;
            this.file = file;
            open.add(this);
        }

        @Override
        public boolean isDirect() {
            return file.isDirect();
        }

        @Override
        public void write(long position, ByteBuffer[] buffers, int count) throws IOException {
            file.write(position, buffers, count);
        }

        @Override
        public int read(long position, ByteBuffer into) throws IOException {
            return file.read(position, into);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public @Nullable FileChannel channel() {
            return file.channel();
        }

        @Override
        public void close() throws IOException {
            synchronized (WindowsDisk.this) {
                open.remove(this);
            }
            file.close();
        }
    }
}
