package io.splashdam.connect;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A view of the real file system that calls the test before each system call. A test can thereby change files
 * between any two calls of a connector, or make a call fail.
 */
public final class InterceptedFileSystem extends FileSystem {
    /** The kinds of system calls. */
    public enum Call {
        STAT,
        LIST,
        OPEN,
        READ,
        WRITE
    }

    /** Is called with the path in the real file system. */
    public interface Interceptor {
        void before(Call call, Path path) throws IOException;
    }

    private final Interceptor interceptor;
    private final Provider provider = new Provider();

    private InterceptedFileSystem(Interceptor interceptor) {
        this.interceptor = interceptor;
    }

    /** Returns a path whose calls, and those of all paths derived from it, are intercepted. */
    public static Path intercept(Path path, Interceptor interceptor) {
        return new InterceptedFileSystem(interceptor).wrap(path);
    }

    private Path wrap(Path path) {
        return (Path) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Path.class}, new Wrapped(this, path));
    }

    private static Path real(Path path) {
        return path instanceof Proxy ? ((Wrapped) Proxy.getInvocationHandler(path)).path() : path;
    }

    private Path before(Call call, Path path) throws IOException {
        interceptor.before(call, real(path));
        return real(path);
    }

    private static AssertionError notUsed() {
        return new AssertionError("Expected a call that the connectors use");
    }

    private record Wrapped(InterceptedFileSystem fileSystem, Path path) implements InvocationHandler {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getName().equals("getFileSystem")) {
                return fileSystem;
            }
            if (method.getName().equals("toRealPath")) {
                fileSystem.before(Call.STAT, path);
            }
            if (arguments != null && arguments[0] instanceof Path other) {
                arguments[0] = real(other);
            }
            try {
                Object result = method.invoke(path, arguments);
                return result instanceof Path other ? fileSystem.wrap(other) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }
    }

    private record Entries(List<Path> paths) implements DirectoryStream<Path> {
        @Override
        public Iterator<Path> iterator() {
            return paths.iterator();
        }

        @Override
        public void close() {}
    }

    private final class Provider extends FileSystemProvider {
        @Override
        public FileChannel newFileChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
                throws IOException {
            return new Channel(path, FileChannel.open(before(Call.OPEN, path), options));
        }

        @Override
        public DirectoryStream<Path> newDirectoryStream(Path directory, DirectoryStream.Filter<? super Path> filter)
                throws IOException {
            List<Path> paths = new ArrayList<>();
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(before(Call.LIST, directory), filter)) {
                entries.forEach(entry -> paths.add(wrap(entry)));
            }
            paths.sort(null);
            return new Entries(paths);
        }

        @Override
        public boolean isSameFile(Path path, Path other) throws IOException {
            return Files.isSameFile(before(Call.STAT, path), real(other));
        }

        @Override
        public void checkAccess(Path path, AccessMode... modes) throws IOException {
            FileSystems.getDefault().provider().checkAccess(before(Call.STAT, path), modes);
        }

        @Override
        public <A extends BasicFileAttributes> A readAttributes(Path path, Class<A> type, LinkOption... options)
                throws IOException {
            return Files.readAttributes(before(Call.STAT, path), type, options);
        }

        @Override
        public Map<String, Object> readAttributes(Path path, String names, LinkOption... options) throws IOException {
            return Files.readAttributes(before(Call.STAT, path), names, options);
        }

        @Override
        public Path readSymbolicLink(Path link) throws IOException {
            return wrap(Files.readSymbolicLink(before(Call.STAT, link)));
        }

        @Override
        public String getScheme() {
            throw notUsed();
        }

        @Override
        public FileSystem newFileSystem(URI uri, Map<String, ?> environment) {
            throw notUsed();
        }

        @Override
        public FileSystem getFileSystem(URI uri) {
            throw notUsed();
        }

        @Override
        public Path getPath(URI uri) {
            throw notUsed();
        }

        @Override
        public SeekableByteChannel newByteChannel(Path path, Set<? extends OpenOption> options, FileAttribute<?>... all)
                throws IOException {
            return newFileChannel(path, options, all);
        }

        @Override
        public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
            Files.createDirectory(before(Call.WRITE, path), attributes);
        }

        @Override
        public void delete(Path path) throws IOException {
            Files.delete(before(Call.WRITE, path));
        }

        @Override
        public void copy(Path from, Path to, CopyOption... options) {
            throw notUsed();
        }

        @Override
        public void move(Path from, Path to, CopyOption... options) throws IOException {
            Files.move(before(Call.WRITE, from), real(to), options);
        }

        @Override
        public boolean isHidden(Path path) {
            throw notUsed();
        }

        @Override
        public FileStore getFileStore(Path path) {
            throw notUsed();
        }

        @Override
        public <V extends FileAttributeView> V getFileAttributeView(Path path, Class<V> type, LinkOption... options) {
            throw notUsed();
        }

        @Override
        public void setAttribute(Path path, String name, Object value, LinkOption... options) {
            throw notUsed();
        }
    }

    private final class Channel extends FileChannel {
        private final Path path;
        private final FileChannel file;

        Channel(Path path, FileChannel file) {
            this.path = path;
            this.file = file;
        }

        @Override
        public int read(ByteBuffer into) throws IOException {
            before(Call.READ, path);
            return file.read(into);
        }

        @Override
        public int read(ByteBuffer into, long position) throws IOException {
            before(Call.READ, path);
            return file.read(into, position);
        }

        @Override
        public long read(ByteBuffer[] into, int offset, int length) {
            throw notUsed();
        }

        @Override
        public long size() throws IOException {
            before(Call.READ, path);
            return file.size();
        }

        @Override
        public long position() throws IOException {
            return file.position();
        }

        @Override
        public FileChannel position(long position) throws IOException {
            file.position(position);
            return this;
        }

        @Override
        public void implCloseChannel() throws IOException {
            file.close();
        }

        @Override
        public int write(ByteBuffer from) throws IOException {
            before(Call.WRITE, path);
            return file.write(from);
        }

        @Override
        public int write(ByteBuffer from, long position) {
            throw notUsed();
        }

        @Override
        public long write(ByteBuffer[] from, int offset, int length) {
            throw notUsed();
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            before(Call.WRITE, path);
            file.truncate(size);
            return this;
        }

        @Override
        public void force(boolean withMetadata) {
            // A process that is killed loses nothing that it has written.
        }

        @Override
        public long transferTo(long position, long count, WritableByteChannel to) {
            throw notUsed();
        }

        @Override
        public long transferFrom(ReadableByteChannel from, long position, long count) {
            throw notUsed();
        }

        @Override
        public MappedByteBuffer map(MapMode mode, long position, long size) {
            throw notUsed();
        }

        @Override
        public FileLock lock(long position, long size, boolean isShared) {
            throw notUsed();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean isShared) throws IOException {
            return file.tryLock(position, size, isShared);
        }
    }

    @Override
    public FileSystemProvider provider() {
        return provider;
    }

    @Override
    public PathMatcher getPathMatcher(String pattern) {
        return FileSystems.getDefault().getPathMatcher(pattern);
    }

    @Override
    public void close() {
        throw notUsed();
    }

    @Override
    public boolean isOpen() {
        throw notUsed();
    }

    @Override
    public boolean isReadOnly() {
        throw notUsed();
    }

    @Override
    public String getSeparator() {
        return FileSystems.getDefault().getSeparator();
    }

    @Override
    public Iterable<Path> getRootDirectories() {
        throw notUsed();
    }

    @Override
    public Iterable<FileStore> getFileStores() {
        throw notUsed();
    }

    @Override
    public Set<String> supportedFileAttributeViews() {
        return FileSystems.getDefault().supportedFileAttributeViews();
    }

    @Override
    public Path getPath(String first, String... more) {
        return wrap(Path.of(first, more));
    }

    @Override
    public UserPrincipalLookupService getUserPrincipalLookupService() {
        throw notUsed();
    }

    @Override
    public WatchService newWatchService() {
        throw new UnsupportedOperationException("this file system reports no changes");
    }
}
