package io.splashdam.tests.streams.dropin;

import io.splashdam.streams.engine.testing.Relocation;
import java.io.IOException;
import java.io.InputStream;

/** Loads the example programs as if they had imported {@code io.splashdam.streams} instead of Kafka Streams. */
final class OwnApiLoader extends ClassLoader {
    private static final Relocation IMPORTS =
            new Relocation("org/apache/kafka/streams/", "io/splashdam/streams/", _ -> false);

    OwnApiLoader() {
        super(OwnApiLoader.class.getClassLoader());
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.example.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = IMPORTS.applyTo(in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
