package io.splashdam.kraft.simulation;

import io.splashdam.broker.simulation.cluster.Controllers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.queue.KafkaEventQueue;

/**
 * Loads a private copy of the control plane in which Kafka's controller has no thread and draws topic ids from the seed.
 * Kafka has no setting for either, so two class names are replaced while classes are loaded. Other tests are not affected.
 */
final class DeterministicClasses extends ClassLoader {
    private static final String KAFKA = "org.apache.kafka.";

    DeterministicClasses() {
        super(DeterministicClasses.class.getClassLoader());
    }

    /** Returns a factory for quorums that consist of this loader's classes. */
    Controllers.Factory quorums() {
        try {
            return (Controllers.Factory) loadClass(SimulatedQuorum.class.getName())
                    .getField("FACTORY")
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Expected to load the simulated quorum", e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith(KAFKA) && !name.startsWith("io.splashdam.kraft.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = file.readAllBytes();
            if (name.startsWith(KAFKA + "controller.")) {
                bytes = replace(bytes, KafkaEventQueue.class, SimulatedEventQueue.class);
            } else if (name.equals(Uuid.class.getName())) {
                bytes = replace(bytes, UUID.class, SeededUuid.class);
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Replaces the name of a class in the constant pool of a class file (JVMS 4.4). */
    private static byte[] replace(byte[] classFile, Class<?> original, Class<?> replacement) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var result = new ByteArrayOutputStream();
        var out = new DataOutputStream(result);
        out.writeLong(in.readLong());
        int count = in.readUnsignedShort();
        out.writeShort(count);
        for (int index = 1; index < count; index++) {
            int tag = in.readByte();
            out.writeByte(tag);
            switch (tag) {
                case 1 -> out.writeUTF(in.readUTF().replace(internalName(original), internalName(replacement)));
                case 5, 6 -> {
                    // A long or a double takes two entries.
                    out.writeLong(in.readLong());
                    index++;
                }
                case 7, 8, 16 -> out.writeShort(in.readShort());
                case 15 -> out.write(in.readNBytes(3));
                default -> out.writeInt(in.readInt());
            }
        }
        in.transferTo(out);
        return result.toByteArray();
    }

    private static String internalName(Class<?> type) {
        return type.getName().replace('.', '/');
    }
}
