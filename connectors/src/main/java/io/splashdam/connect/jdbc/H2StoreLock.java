package io.splashdam.connect.jdbc;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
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
     * Returns the lock under which H2 saves the file of this connection. For other databases, nobody shares the lock.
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
            Field lock = owner.getClass().getDeclaredField("storeLock");
            lock.setAccessible(true);
            return (Lock) lock.get(owner);
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            throw new IOException(
                    database
                            + ": a kill could damage this file; use the version of H2 that comes with Splashdam, on the"
                            + " class path and without AUTO_SERVER, or use a database server",
                    e);
        }
    }
}
