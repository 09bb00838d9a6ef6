package io.splashdam.tests.connect;

import java.beans.Expression;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Calls the client library in a plugin's folder, so that the build does not depend on it. Owned by the test's thread. */
final class PluginLibrary extends URLClassLoader {
    PluginLibrary(Path folder) throws IOException {
        super(new URL[0], Thread.currentThread().getContextClassLoader());
        for (File jar : folder.toFile().listFiles()) {
            addURL(jar.toURI().toURL());
        }
        Thread.currentThread().setContextClassLoader(this);
    }

    /** Prefers the plugin's own libraries, as the worker does. The Parquet of the test's class path cannot see its Hadoop. */
    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        boolean isOwn = findLoadedClass(name) == null
                && !name.startsWith("java")
                && findResource(name.replace('.', '/') + ".class") != null;
        return isOwn ? findClass(name) : super.loadClass(name, resolve);
    }

    /** An object or a class of the library. The constructor of a class is its method "new". */
    record Handle(Object value) {
        Handle call(String method, Object... arguments) throws Exception {
            return new Handle(new Expression(value, method, arguments).getValue());
        }
    }

    Handle type(String name) throws ClassNotFoundException {
        return new Handle(loadClass(name));
    }

    @Override
    public void close() throws IOException {
        Thread.currentThread().setContextClassLoader(getParent());
        super.close();
    }
}
