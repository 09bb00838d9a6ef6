package io.splashdam.broker.log.directory;

import io.splashdam.broker.log.disk.Disk;
import io.splashdam.broker.log.disk.DiskFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.FileSystemException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Wraps a disk and limits the number of open files. Opening one more fails with the same exception as in the operating
 * system.
 */
final class ScarceDisk {
    private final Disk disk;
    private final int limit;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger refused = new AtomicInteger();

    ScarceDisk(Disk real, int limit) {
        this.limit = limit;
        this.disk = (Disk) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("openDirect")) {
                        return null;
                    }
                    boolean opens = method.getName().startsWith("open");
                    if (opens) {
                        take((String) arguments[0]);
                    }
                    try {
                        Object answer = method.invoke(real, arguments);
                        return opens ? counted((DiskFile) answer) : answer;
                    } catch (InvocationTargetException e) {
                        if (opens) {
                            open.decrementAndGet();
                        }
                        throw e.getCause();
                    }
                });
    }

    private void take(String path) throws FileSystemException {
        if (open.incrementAndGet() > limit) {
            open.decrementAndGet();
            refused.incrementAndGet();
            throw new FileSystemException(path, null, "Too many open files");
        }
    }

    private DiskFile counted(DiskFile file) {
        return (DiskFile) Proxy.newProxyInstance(
                Disk.class.getClassLoader(), new Class<?>[] {DiskFile.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("close")) {
                        open.decrementAndGet();
                    }
                    try {
                        return method.invoke(file, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    Disk disk() {
        return disk;
    }

    /** Returns how often a file could not be opened. */
    int refused() {
        return refused.get();
    }
}
