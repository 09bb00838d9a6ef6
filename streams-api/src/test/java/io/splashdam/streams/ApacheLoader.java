package io.splashdam.streams;

import io.splashdam.streams.engine.testing.Relocation;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/** Loads some classes of the tests again, as if they had imported Apache's Kafka Streams instead of our API. */
public final class ApacheLoader extends ClassLoader {
    private final List<String> names;

    private final Relocation imports = new Relocation(
            "io/splashdam/streams/",
            "org/apache/kafka/streams/",
            name -> isCopied(name.replace('/', '.')) || name.startsWith("io/splashdam/streams/serde/"));

    /** @param classes may use each other, our serdes, and the part of our API that Kafka Streams has too */
    public ApacheLoader(Class<?>... classes) {
        super(ApacheLoader.class.getClassLoader());
        names = Stream.of(classes).map(Class::getName).toList();
    }

    /** Calls the static method {@code topology} of the first class. */
    public org.apache.kafka.streams.Topology topology(Object... arguments) throws ReflectiveOperationException {
        Method method = Stream.of(loadClass(names.get(0)).getDeclaredMethods())
                .filter(each -> each.getName().equals("topology"))
                .findFirst()
                .orElseThrow();
        method.setAccessible(true);
        return (org.apache.kafka.streams.Topology) method.invoke(null, arguments);
    }

    private boolean isCopied(String name) {
        return names.contains(name.replaceFirst("\\$.*", ""));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isCopied(name) || findLoadedClass(name) != null) {
            return super.loadClass(name, resolve);
        }
        try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            byte[] bytes = imports.applyTo(in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
