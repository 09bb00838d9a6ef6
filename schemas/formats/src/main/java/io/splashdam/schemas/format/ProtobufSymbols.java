package io.splashdam.schemas.format;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.ExtensionRegistry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages and extensions of a file and its imports, by full name. It only changes while the file is compiled. */
final class ProtobufSymbols {
    private final Set<FileDescriptor> files = new HashSet<>();
    private final Map<String, Descriptor> messages = new HashMap<>();
    private final ExtensionRegistry extensions = ExtensionRegistry.newInstance();
    private final Map<Descriptor, DynamicMessage> prototypes = new HashMap<>();
    private int mostOneofs;

    /** Returns the messages of a file, with the nested ones after those at the top level. */
    static List<Descriptor> messages(FileDescriptor file) {
        List<Descriptor> all = new ArrayList<>(file.getMessageTypes());
        for (int i = 0; i < all.size(); i++) {
            all.addAll(all.get(i).getNestedTypes());
        }
        return all;
    }

    /** Adds a file and its imports. Its symbols replace earlier ones with the same names. */
    ProtobufSymbols add(FileDescriptor file) {
        if (files.add(file)) {
            file.getDependencies().forEach(this::add);
            file.getExtensions().forEach(this::addExtension);
            for (Descriptor message : messages(file)) {
                messages.put(message.getFullName(), message);
                mostOneofs = Math.max(mostOneofs, message.getOneofs().size());
                message.getExtensions().forEach(this::addExtension);
            }
        }
        return this;
    }

    private void addExtension(FieldDescriptor field) {
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            extensions.add(
                    field, prototypes.computeIfAbsent(field.getMessageType(), DynamicMessage::getDefaultInstance));
        } else {
            extensions.add(field);
        }
    }

    /** Returns the most oneofs of any message. Each instance of a message allocates a slot for each of its oneofs. */
    int mostOneofs() {
        return mostOneofs;
    }

    ExtensionRegistry extensions() {
        return extensions;
    }

    @Nullable
    FieldDescriptor extension(String fullName) {
        ExtensionRegistry.ExtensionInfo found = extensions.findImmutableExtensionByName(fullName);
        return found == null ? null : found.descriptor;
    }

    /** Returns the field or extension of a message that has a number. */
    @Nullable
    FieldDescriptor field(Descriptor type, int number) {
        ExtensionRegistry.ExtensionInfo found = extensions.findImmutableExtensionByNumber(type, number);
        return found == null ? type.findFieldByNumber(number) : found.descriptor;
    }

    /** Returns the message with a full name, which may be the end of the type URL of an {@code Any}. */
    @Nullable
    Descriptor message(String name) {
        return messages.get(name.substring(name.lastIndexOf('/') + 1));
    }
}
