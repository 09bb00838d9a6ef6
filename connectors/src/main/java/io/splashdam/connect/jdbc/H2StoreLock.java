package io.splashdam.connect.jdbc;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps other threads from saving H2's file while a sink changes rows (ADR 122). H2 saves its tables and its undo log
 * one after another. If they change meanwhile, a kill leaves half of a transaction, or a row that is locked forever.
 */
final class H2StoreLock {
    private H2StoreLock() {}

    /**
     * Returns the lock under which H2 saves the file of this connection, and makes H2 complete each save under this lock.
     * For other databases, nobody shares the lock.
     *
     * @throws IOException if another process owns the file, or this version of H2 has no such lock
     */
    static Lock of(Database database, Connection connection) throws IOException {
        if (!database.isH2File()) {
            return new ReentrantLock();
        }
        try {
            Object owner = connection;
            for (String getter : List.of("getSession", "getDatabase", "getStore", "getMvStore")) {
                owner = owner.getClass().getMethod(getter).invoke(owner);
            }
            Field field = owner.getClass().getDeclaredField("storeLock");
            field.setAccessible(true);
            Lock lock = (Lock) field.get(owner);
            stopSavingThreads(owner, lock);
            return lock;
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            throw new IOException(
                    database
                            + ": a kill could damage this file; use the version of H2 that comes with Splashdam, on the"
                            + " class path and without AUTO_SERVER, or use a database server",
                    e);
        }
    }

    /**
     * With these threads, H2 may prepare a save before it has written the previous one. After a kill, the file then has a
     * wrong page count for the previous save, and H2 may overwrite pages that are in use.
     */
    private static void stopSavingThreads(Object store, Lock lock) throws ReflectiveOperationException {
        Method getter = store.getClass().getMethod("getFileStore");
        Method stop = getter.getReturnType().getDeclaredMethod("shutdownExecutors");
        stop.setAccessible(true);
        lock.lock();
        try {
            stop.invoke(getter.invoke(store));
        } finally {
            lock.unlock();
        }
    }
}
