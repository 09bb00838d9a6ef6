package io.splashdam.streams.engine.testing;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Makes class files use another package, so that one program runs with both Kafka Streams and Splashdam. Immutable.
 *
 * <p>All names in a class file are texts in its constant pool, and the rest of the file refers to them by their index.
 * Replacing these texts is therefore enough. {@code java.lang.classfile} has no public way to do that.
 */
public final class Relocation {
    private static final int MAGIC_AND_VERSION_BYTES = 8;

    private final Pattern names;
    private final String to;
    private final Predicate<String> stays;

    /**
     * @param from a package with slashes, such as {@code org/example/}. Its subpackages move too
     * @param stays selects the classes of that package that keep their names
     */
    public Relocation(String from, String to, Predicate<String> stays) {
        this.names = Pattern.compile(Pattern.quote(from) + "([\\w$/]+)");
        this.to = to;
        this.stays = stays;
    }

    /** Returns a copy of a class file with the new names. */
    public byte[] applyTo(byte[] classFile) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var copy = new ByteArrayOutputStream();
        var out = new DataOutputStream(copy);
        out.write(in.readNBytes(MAGIC_AND_VERSION_BYTES));
        int slots = in.readUnsignedShort();
        out.writeShort(slots);
        int slot = 1;
        while (slot < slots) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == PoolEntry.TAG_UTF8) {
                out.writeUTF(relocated(in.readUTF()));
            } else {
                out.write(in.readNBytes(entryBytes(tag)));
            }
            slot += tag == PoolEntry.TAG_LONG || tag == PoolEntry.TAG_DOUBLE ? 2 : 1;
        }
        in.transferTo(out);
        return copy.toByteArray();
    }

    private String relocated(String text) {
        return names.matcher(text)
                .replaceAll(
                        name -> Matcher.quoteReplacement(stays.test(name.group()) ? name.group() : to + name.group(1)));
    }

    /** The sizes are those of section 4.4 of the JVM specification. */
    private static int entryBytes(int tag) {
        return switch (tag) {
            case PoolEntry.TAG_CLASS, PoolEntry.TAG_STRING, PoolEntry.TAG_METHOD_TYPE -> 2;
            case PoolEntry.TAG_METHOD_HANDLE -> 3;
            case PoolEntry.TAG_INTEGER,
                    PoolEntry.TAG_FLOAT,
                    PoolEntry.TAG_FIELDREF,
                    PoolEntry.TAG_METHODREF,
                    PoolEntry.TAG_INTERFACE_METHODREF,
                    PoolEntry.TAG_NAME_AND_TYPE,
                    PoolEntry.TAG_DYNAMIC,
                    PoolEntry.TAG_INVOKE_DYNAMIC -> 4;
            case PoolEntry.TAG_LONG, PoolEntry.TAG_DOUBLE -> 8;
            default -> throw new IllegalStateException("Expected a constant of a class, but its tag is " + tag);
        };
    }
}
