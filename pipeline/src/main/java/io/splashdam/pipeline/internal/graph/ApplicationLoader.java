package io.splashdam.pipeline.internal.graph;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;

/**
 * Loads applications. They share the classes of the installation, except for the libraries of data formats, which must fit
 * the application's generated code or its Hadoop. An application gets its own version of such a library, or else a copy of
 * ours. The serdes are copied too, so that they use the same one. Thread-safe.
 */
public final class ApplicationLoader extends URLClassLoader {
    /** Identifies the code of applications in stack traces. */
    public static final String NAME = "application";

    private static final List<String> NOT_SHARED = List.of(
            "org.apache.avro.",
            "org.apache.parquet.",
            "shaded.parquet.",
            "com.google.protobuf.",
            "com.google.gson.",
            "com.networknt.",
            "com.ethlo.",
            "io.splashdam.schemas.");

    static {
        registerAsParallelCapable();
    }

    public ApplicationLoader(URL[] classpath) {
        super(NAME, classpath, ApplicationLoader.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        // Without a class path, the application is a part of the installation.
        if (NOT_SHARED.stream().noneMatch(name::startsWith) || getURLs().length == 0) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            return findResource(file) != null ? findClass(name) : copy(name, file);
        }
    }

    private Class<?> copy(String name, String file) throws ClassNotFoundException {
        try (InputStream in = getParent().getResourceAsStream(file)) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
