package io.splashdam.schemas.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.AnyProto;
import com.google.protobuf.ApiProto;
import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DurationProto;
import com.google.protobuf.EmptyProto;
import com.google.protobuf.FieldMaskProto;
import com.google.protobuf.JavaFeaturesProto;
import com.google.protobuf.SourceContextProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TimestampProto;
import com.google.protobuf.TypeProto;
import com.google.protobuf.WrappersProto;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that clients import without registering them. This class is thread-safe. */
final class ProtobufImports {
    private static final Map<String, FileDescriptor> OF_LIBRARY = Stream.of(
                    AnyProto.getDescriptor(),
                    ApiProto.getDescriptor(),
                    DescriptorProtos.getDescriptor(),
                    DurationProto.getDescriptor(),
                    EmptyProto.getDescriptor(),
                    FieldMaskProto.getDescriptor(),
                    JavaFeaturesProto.getDescriptor(),
                    SourceContextProto.getDescriptor(),
                    StructProto.getDescriptor(),
                    TimestampProto.getDescriptor(),
                    TypeProto.getDescriptor(),
                    WrappersProto.getDescriptor())
            .collect(Collectors.toMap(FileDescriptor::getName, file -> file));
    private static final Map<String, String> TEXTS = readTexts();
    private static final Map<String, FileDescriptor> COMPILED = new ConcurrentHashMap<>();

    private ProtobufImports() {}

    private static Map<String, String> readTexts() {
        try (InputStream in =
                Objects.requireNonNull(ProtobufImports.class.getResourceAsStream("built-in-imports.txt"))) {
            return Pattern.compile("(?m)^== (\\S+)([^\\x00]*?)(?=^==|\\z)")
                    .matcher(new String(in.readAllBytes(), UTF_8))
                    .results()
                    .collect(Collectors.toMap(file -> file.group(1), file -> "syntax = 'proto3';" + file.group(2)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static boolean isOfLibrary(String name) {
        return OF_LIBRARY.containsKey(name);
    }

    static @Nullable FileDescriptor find(String name) {
        String text = TEXTS.get(name);
        return text == null
                ? OF_LIBRARY.get(name)
                : COMPILED.computeIfAbsent(
                        name, any -> new ProtobufCompiler(new ProtobufSymbols()).compile(name, text));
    }

    /** Returns a table with Confluent's options, and with the well-known types for an {@code Any}. They need no import. */
    static ProtobufSymbols newSymbols() {
        var symbols = new ProtobufSymbols().add(Objects.requireNonNull(find("confluent/meta.proto")));
        ProtobufToJson.FILES_WITH_OWN_JSON.forEach(name -> symbols.add(Objects.requireNonNull(find(name))));
        return symbols;
    }
}
