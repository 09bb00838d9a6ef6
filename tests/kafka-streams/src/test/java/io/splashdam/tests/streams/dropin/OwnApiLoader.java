package io.splashdam.tests.streams.dropin;

import java.io.IOException;
import java.io.InputStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/** Loads the example programs as if they had imported {@code io.splashdam.streams} instead of Kafka Streams. */
final class OwnApiLoader extends ClassLoader {
    private static final Remapper IMPORTS = new Remapper(Opcodes.ASM9) {
        @Override
        public String map(String name) {
            return name.replace("org/apache/kafka/streams/", "io/splashdam/streams/");
        }
    };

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
            ClassWriter writer = new ClassWriter(0);
            new ClassReader(in).accept(new ClassRemapper(writer, IMPORTS), 0);
            byte[] bytes = writer.toByteArray();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
