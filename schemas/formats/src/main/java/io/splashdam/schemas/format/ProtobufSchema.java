package io.splashdam.schemas.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.errors.SerializationException;
import org.jspecify.annotations.Nullable;

/** A file of Protobuf. A record selects its message by the position in the file, so messages are never reordered. */
public final class ProtobufSchema implements ParsedSchema {
    private final FileDescriptor descriptor;
    private final ProtobufSymbols symbols;
    private final String identity;
    private final Map<Descriptor, Map<String, String>> rowTypes = new ConcurrentHashMap<>();
    private final String text;

    private ProtobufSchema(FileDescriptor descriptor, ProtobufSymbols symbols, @Nullable String text) {
        this.descriptor = descriptor;
        this.symbols = symbols;
        this.identity = ProtobufPrinter.print(descriptor, symbols, false);
        this.text = text == null ? identity : text;
    }

    /** Returns the schema of a generated class. Its imports that are not built in need references. */
    public static ProtobufSchema of(FileDescriptor descriptor) {
        return new ProtobufSchema(descriptor, ProtobufImports.newSymbols().add(descriptor), null);
    }

    /** Returns whether every registry knows an import, such as {@code google/protobuf/timestamp.proto}. */
    public static boolean isBuiltIn(String importName) {
        return ProtobufImports.find(importName) != null;
    }

    static ParsedSchema parse(String text, Map<String, String> references) {
        ProtobufCompiler compiler = new ProtobufCompiler(ProtobufImports.newSymbols());
        references.forEach(compiler::addReference);
        try {
            FileDescriptor file = compiler.compile("default", text);
            return new ProtobufSchema(file, compiler.symbols(), ProtobufCompiler.isBase64(text) ? null : text);
        } catch (RuntimeException e) {
            throw InvalidSchemaException.of(e, "");
        }
    }

    /** Returns the descriptor, which is linked with those of its imports. */
    public FileDescriptor descriptor() {
        return descriptor;
    }

    /** Returns the bytes that precede a message in a payload: its index in the file and in each enclosing message. */
    public static byte[] messageIndexes(Descriptor message) {
        Deque<Integer> numbers = new ArrayDeque<>();
        for (Descriptor at = message; at != null; at = at.getContainingType()) {
            numbers.push(at.getIndex());
        }
        if (numbers.size() == 1 && message.getIndex() == 0) {
            return new byte[] {0};
        }
        numbers.push(numbers.size());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes, 32);
        try {
            for (int number : numbers) {
                out.writeSInt32NoTag(number);
            }
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /**
     * Returns the message that the indexes at the start of a payload select, and moves the position behind them.
     *
     * @throws SerializationException if the file has no such message
     */
    public Descriptor readMessageIndexes(ByteBuffer payload) {
        try {
            CodedInputStream in = CodedInputStream.newInstance(payload.duplicate());
            int count = in.readSInt32();
            if (count < 0) {
                throw new IOException("Their number is negative.");
            }
            Descriptor message = select(descriptor.getMessageTypes(), count == 0 ? 0 : in.readSInt32());
            for (int i = 1; i < count; i++) {
                message = select(message.getNestedTypes(), in.readSInt32());
            }
            payload.position(payload.position() + in.getTotalBytesRead());
            return message;
        } catch (IOException e) {
            throw new SerializationException("The payload has invalid message indexes: " + Json.firstLine(e), e);
        }
    }

    private static Descriptor select(List<Descriptor> messages, int index) throws IOException {
        if (index < 0 || index >= messages.size()) {
            throw new IOException("The schema has no message with the index " + index + ".");
        }
        if (!messages.get(index).getOptions().getMapEntry()) {
            return messages.get(index);
        }
        // No record is an entry of a map, so its writer is one of the clients that do not count entries.
        return select(
                messages.stream()
                        .filter(type -> !type.getOptions().getMapEntry())
                        .toList(),
                index);
    }

    /**
     * Returns a message of this file by its name, with or without the package, or the first message for null.
     *
     * @throws SerializationException if the file has no such message
     */
    public Descriptor message(@Nullable String name) {
        List<Descriptor> all = ProtobufSymbols.messages(descriptor);
        for (Descriptor message : all) {
            String fullName = message.getFullName();
            if (name == null || fullName.equals(name) || fullName.equals(descriptor.getPackage() + "." + name)) {
                return message;
            }
        }
        String names = all.stream().map(Descriptor::getFullName).toList().toString();
        throw new SerializationException(
                "The schema has no message" + (name == null ? "" : " " + name + ", only " + Json.shorten(names)) + ".");
    }

    @Override
    public SchemaType type() {
        return SchemaType.PROTOBUF;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String identity() {
        return identity;
    }

    @Override
    public ParsedSchema normalized() {
        SchemaType.requireAtMost(SchemaType.MAX_CHARS, identity.length(), "characters when it is normalized");
        return new ProtobufSchema(descriptor, symbols, null);
    }

    @Override
    public String serialized() {
        return Base64.getEncoder().encodeToString(descriptor.toProto().toByteArray());
    }

    @Override
    public String resolvedIdentity() {
        Set<FileDescriptor> seen = new HashSet<>();
        List<FileDescriptor> files = new ArrayList<>(List.of(descriptor));
        for (int i = 0; i < files.size(); i++) {
            files.get(i).getDependencies().stream()
                    .filter(file -> !isBuiltIn(file.getName()) && seen.add(file))
                    .forEach(files::add);
        }
        // Generators such as Buf add options like java_package.
        return files.stream()
                .map(file -> ProtobufPrinter.print(file, symbols, true)
                        .replaceAll("(?m)^(import )?option (?!features).*\n", ""))
                .sorted()
                .toList()
                .toString();
    }

    @Override
    public UnaryOperator<byte[]> converterFrom(ParsedSchema writer, String message) {
        Descriptor written = ((ProtobufSchema) writer).message(message);
        Comparison.requireNone(ProtobufRules.whyMisreads(message(message), written, ProtobufRules.Level.COMPLETE));
        ByteString indexes = ByteString.copyFrom(messageIndexes(message(message)));
        int start = messageIndexes(written).length;
        return payload -> indexes.concat(ByteString.copyFrom(payload, start, payload.length - start))
                .toByteArray();
    }

    @Override
    public List<String> whyCannotRead(ParsedSchema writer, Steps shared) {
        return compare(writer, ProtobufRules.Level.COMPATIBLE, shared);
    }

    @Override
    public List<String> whyCannotReadExactly(ParsedSchema writer) {
        return compare(writer, ProtobufRules.Level.EXACT, Steps.forComparisons());
    }

    /** Returns a sentence for each field whose values the parser of a reader would skip or misread without an error. */
    public static List<String> whyMisreads(Descriptor reader, Descriptor writer) {
        return ProtobufRules.whyMisreads(reader, writer, ProtobufRules.Level.FIELDS);
    }

    private List<String> compare(ParsedSchema writer, ProtobufRules.Level level, Steps shared) {
        return writer instanceof ProtobufSchema other
                ? ProtobufRules.whyCannotRead(descriptor, other.descriptor, level, shared)
                : Comparison.otherFormat(this, writer);
    }

    @Override
    public String toJson(ByteBuffer payload) {
        ByteBuffer rest = payload.duplicate();
        return ProtobufToJson.convert(readMessageIndexes(rest), rest, symbols, false);
    }

    @Override
    public String toRow(ByteBuffer payload) {
        ByteBuffer rest = payload.duplicate();
        return ProtobufToJson.convert(readMessageIndexes(rest), rest, symbols, true);
    }

    @Override
    public Map<String, String> rowTypes(ByteBuffer payload) {
        return rowTypes.computeIfAbsent(readMessageIndexes(payload.duplicate()), RowTypes.OfProtobuf::fields);
    }

    @Override
    public byte[] fromJson(String json, @Nullable String message) {
        Descriptor type = message(message);
        var value = new ProtobufFromJson(symbols).message(type, Json.readDocument(json), FieldPath.ROOT);
        return ByteString.copyFrom(messageIndexes(type))
                .concat(value.toByteString())
                .toByteArray();
    }
}
