package io.splashdam.broker.simulation;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import io.splashdam.broker.log.disk.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a disk that loses unforced data. A power loss keeps a random subset of the unforced 512-byte sectors, and
 * can lose unforced sizes, names and renames. The seed determines which writes and forces fail. Used by one thread.
 */
public final class SimulatedDisk implements Disk {
    private final RandomGenerator random;
    private SimulatedDirectory root = new SimulatedDirectory();
    private long operationsToCrash = Long.MAX_VALUE;
    private boolean isDown;
    private boolean isHanging;
    private boolean allowsDirect;
    private int writeFailurePerMille;
    private int forceFailurePerMille;
    private int surprisePerMille;
    private Runnable meanwhile = () -> {};
    private Consumer<String> openListener = path -> {};
    private long failedForces;
    private long surprises;
    private @Nullable Supplier<DiskSpace> space;

    public SimulatedDisk(RandomGenerator random) {
        this.random = random;
    }

    /** Sets whether files can bypass the page cache. Their writes must be aligned, and are lost or torn like others until a force. */
    public void allowDirect(boolean isAllowed) {
        allowsDirect = isAllowed;
    }

    /** Sets what the disk reports as its space. Writes do not depend on it. */
    public void reportSpace(Supplier<DiskSpace> reported) {
        space = reported;
    }

    @Override
    public DiskSpace space() {
        return space == null ? DiskSpace.UNKNOWN : space.get();
    }

    @Override
    public long usableBytes() {
        return space == null ? Long.MAX_VALUE : space.get().usableBytes();
    }

    /** Schedules a crash after the given number of further operations. */
    public void crashAfter(long operations) {
        operationsToCrash = operations;
    }

    /** Sets how often a write fails with a full disk, and a force with an I/O error. */
    public void failSometimes(int writesPerMille, int forcesPerMille) {
        writeFailurePerMille = writesPerMille;
        forceFailurePerMille = forcesPerMille;
    }

    /** Whether writes or forces may fail now. */
    public boolean isFailing() {
        return writeFailurePerMille > 0 || forceFailurePerMille > 0 || surprisePerMille > 0;
    }

    /** Sets how often a write or a force throws an unexpected exception halfway through. */
    public void surpriseSometimes(int perMille) {
        surprisePerMille = perMille;
    }

    public long surprises() {
        return surprises;
    }

    private void surprise(String path) {
        if (happens(surprisePerMille)) {
            surprises++;
            throw new IllegalStateException("Expected no such error (simulated) of " + path);
        }
    }

    /** Sets the work that other threads do while one thread waits for a force. */
    public void meanwhile(Runnable others) {
        meanwhile = others;
    }

    /** Sets the listener that receives the path of each file that is opened. */
    public void onOpen(Consumer<String> listener) {
        openListener = listener;
    }

    public long failedForces() {
        return failedForces;
    }

    /** Sets whether the disk hangs. No step may force anything then, because that step would never return. */
    public void setHanging(boolean hangs) {
        isHanging = hangs;
    }

    /** Restarts the disk after a power loss. */
    public void losePower() {
        root.crash(random);
        restart();
    }

    /** The process is started again; the page cache is as it was. */
    public void restart() {
        operationsToCrash = Long.MAX_VALUE;
        isDown = false;
        isHanging = false;
        failSometimes(0, 0);
        surpriseSometimes(0);
        meanwhile = () -> {};
    }

    /** Returns whether the disk has crashed and has not been restarted. */
    public boolean isDown() {
        return isDown;
    }

    /** Returns the result of an action that no scheduled crash interrupts. */
    public <T> T uninterrupted(Action<T> action) {
        long remaining = operationsToCrash;
        operationsToCrash = Long.MAX_VALUE;
        try {
            return action.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            operationsToCrash = remaining;
        }
    }

    /** Represents something that uses the disk. */
    public interface Action<T> {
        T run() throws IOException;
    }

    /** Returns the files in and below a directory by their paths. */
    NavigableMap<String, SimulatedFile> files(String directory) {
        NavigableMap<String, SimulatedFile> files = new TreeMap<>();
        for (String name : list(directory)) {
            String path = directory.isEmpty() ? name : directory + '/' + name;
            files.putAll(node(path) instanceof SimulatedFile file ? Map.of(path, file) : files(path));
        }
        return files;
    }

    /** Makes a file or directory disappear. Those who have opened a file can still use it. */
    public void lose(String path) {
        directory(parent(path)).lose(name(path));
    }

    /** Inverts bits of one byte, in the page cache and on the disk. */
    public void flip(String path, int position, int mask) {
        SimulatedFile file = (SimulatedFile) node(path);
        file.damage(position, new byte[] {(byte) (file.content().get(position) ^ mask)});
    }

    private void requireNotHanging() {
        if (isHanging) {
            throw new AssertionError("Expected this step not to wait for a disk that hangs");
        }
    }

    private void operate() {
        if (isDown) {
            throw new SimulatedCrash();
        }
        if (--operationsToCrash < 0) {
            isDown = true;
            throw new SimulatedCrash();
        }
    }

    private boolean happens(int perMille) {
        return perMille > 0 && random.nextInt(1000) < perMille;
    }

    private @Nullable SimulatedDirectory directory(String path) {
        SimulatedDirectory at = root;
        if (path.isEmpty()) {
            return at;
        }
        for (String name : path.split("/", -1)) {
            if (!(at.get(name) instanceof SimulatedDirectory next)) {
                return null;
            }
            at = next;
        }
        return at;
    }

    static String parent(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private SimulatedDirectory requireDirectory(String path) throws IOException {
        SimulatedDirectory directory = directory(path);
        if (directory == null) {
            throw new IOException("No such directory: " + path);
        }
        return directory;
    }

    private @Nullable Object node(String path) {
        if (path.isEmpty()) {
            return root;
        }
        SimulatedDirectory directory = directory(parent(path));
        return directory == null ? null : directory.get(name(path));
    }

    @Override
    public DiskFile open(String path) throws IOException {
        operate();
        openListener.accept(path);
        SimulatedDirectory directory = requireDirectory(parent(path));
        Object node = directory.get(name(path));
        if (node == null) {
            node = new SimulatedFile();
            directory.put(name(path), node);
        }
        if (node instanceof SimulatedFile file) {
            return new OpenFile(path, file, false);
        }
        throw new IOException("A directory: " + path);
    }

    @Override
    public @Nullable DiskFile openDirect(String path) {
        return allowsDirect && node(path) instanceof SimulatedFile file ? new OpenFile(path, file, true) : null;
    }

    @Override
    public boolean exists(String path) {
        return node(path) != null;
    }

    @Override
    public long size(String path) {
        return node(path) instanceof SimulatedFile file ? file.size() : 0;
    }

    @Override
    public List<String> list(String path) {
        SimulatedDirectory directory = directory(path);
        return directory == null ? List.of() : new ArrayList<>(directory.names().keySet());
    }

    @Override
    public void createDirectories(String path) throws IOException {
        operate();
        if (path.isEmpty() || directory(path) != null) {
            return;
        }
        createDirectories(parent(path));
        requireDirectory(parent(path)).put(name(path), new SimulatedDirectory());
    }

    @Override
    public void delete(String path) throws IOException {
        operate();
        SimulatedDirectory directory = directory(parent(path));
        if (directory != null && directory.get(name(path)) != null) {
            directory.remove(name(path));
        }
    }

    @Override
    public void deleteTree(String path) throws IOException {
        // A crash may leave any part of the files.
        List<String> names = new ArrayList<>(list(path));
        while (!names.isEmpty()) {
            deleteTree(path + '/' + names.remove(random.nextInt(names.size())));
        }
        delete(path);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        operate();
        if (node(from) == null) {
            throw new IOException("No such file: " + from);
        }
        if (parent(from).equals(parent(to))) {
            requireDirectory(parent(from)).rename(name(from), name(to));
        } else {
            // A move must not leave two names after a crash, so it is durable at once.
            requireDirectory(parent(to)).put(name(to), node(from));
            requireDirectory(parent(to)).force();
            lose(from);
        }
    }

    @Override
    public void forceDirectory(String path) throws IOException {
        requireNotHanging();
        operate();
        SimulatedDirectory directory = requireDirectory(path);
        if (happens(forceFailurePerMille)) {
            failedForces++;
            directory.failForce(random);
            throw new IOException("Input/output error (simulated) of directory " + path);
        }
        directory.force();
        meanwhile.run();
    }

    @Override
    public AutoCloseable lock(String path) {
        operate();
        return () -> {};
    }

    @Override
    public @Nullable Path root() {
        return null;
    }

    @Override
    public String toString() {
        return "simulated disk";
    }

    private final class OpenFile implements DiskFile {
        private final String path;
        private final SimulatedFile file;
        private final boolean isDirect;

        OpenFile(String path, SimulatedFile file, boolean isDirect) {
            this.path = path;
            this.file = file;
            this.isDirect = isDirect;
        }

        @Override
        public boolean isDirect() {
            return isDirect;
        }

        @Override
        public void write(long position, ByteBuffer[] buffers, int count) throws IOException {
            boolean isLast = operationsToCrash == 0;
            int limit = isLast || happens(writeFailurePerMille) ? random.nextInt(4096) : Integer.MAX_VALUE;
            int at = (int) position;
            for (int i = 0; i < count; i++) {
                ByteBuffer bytes = buffers[i];
                if (isDirect && (at | bytes.remaining()) % BLOCK_BYTES != 0) {
                    throw new AssertionError("Expected whole blocks, but got " + bytes.remaining() + " bytes at " + at);
                }
                int written = Math.min(bytes.remaining(), limit - (int) Math.min(limit, at - position));
                ByteBuffer part = bytes.duplicate();
                part.limit(part.position() + written);
                file.write(at, part);
                at += written;
                if (bytes.remaining() > written) {
                    operate();
                    throw new IOException("No space left on device (simulated) for " + path);
                }
                bytes.position(bytes.limit());
                surprise(path);
            }
            operate();
        }

        @Override
        public int read(long position, ByteBuffer into) {
            if (isDown) {
                throw new SimulatedCrash();
            }
            return file.read(position, into);
        }

        @Override
        public long size() {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            operate();
            if (happens(writeFailurePerMille)) {
                throw new IOException("Input/output error (simulated) of truncating " + path);
            }
            file.truncate((int) size);
        }

        @Override
        public void force() throws IOException {
            requireNotHanging();
            operate();
            surprise(path);
            if (happens(forceFailurePerMille)) {
                failedForces++;
                file.failForce(random);
                throw new IOException("Input/output error (simulated) of " + path);
            }
            file.force();
            meanwhile.run();
        }

        @Override
        public @Nullable FileChannel channel() {
            return null;
        }

        @Override
        public void close() {}
    }
}
