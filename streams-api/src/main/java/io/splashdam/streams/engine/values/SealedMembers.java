package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.jsontype.impl.TypeIdResolverBase;

/**
 * Names the members of one sealed type, and recognizes them by their shapes. The shape of an object is the set of its
 * field names, and the shape of an enum constant is its name. Immutable.
 */
// A mapper's resolvers are never serialized.
@SuppressWarnings("serial")
final class SealedMembers extends TypeIdResolverBase {
    private final Map<Class<?>, String> names = new HashMap<>();
    private final Map<String, Class<?>> classes = new TreeMap<>();

    /** Contains only the members whose shapes no sibling has. */
    private final Map<Object, String> namesByShape = new HashMap<>();

    private final Set<Class<?>> recognizable = new HashSet<>();

    SealedMembers(JavaType sealed, MapperConfig<?> config) {
        super(sealed);
        Map<Class<?>, Set<Object>> shapes = new HashMap<>();
        for (Class<?> member : SealedTypes.members(sealed.getRawClass())) {
            String name = SealedTypes.nameOf(member);
            names.put(member, name);
            classes.put(name, member);
            Set<Object> own = shapes.computeIfAbsent(member, type -> shapes(type, config));
            boolean isUnique = SealedTypes.siblings(member).stream()
                    .flatMap(each -> shapes.computeIfAbsent(each, type -> shapes(type, config)).stream())
                    .noneMatch(own::contains);
            if (isUnique) {
                own.forEach(shape -> namesByShape.put(shape, name));
                recognizable.add(member);
            }
        }
    }

    private static Set<Object> shapes(Class<?> member, MapperConfig<?> config) {
        if (member.isEnum()) {
            return Stream.of(member.getEnumConstants())
                    .map(constant -> ((Enum<?>) constant).name())
                    .collect(Collectors.toSet());
        }
        JavaType type = config.constructType(member);
        ClassIntrospector classes = config.classIntrospectorInstance().forOperation(config);
        return Set.of(
                classes
                        .introspectForSerialization(type, classes.introspectClassAnnotations(type))
                        .findProperties()
                        .stream()
                        .filter(BeanPropertyDefinition::couldSerialize)
                        .map(BeanPropertyDefinition::getName)
                        .collect(Collectors.toSet()));
    }

    /** Returns true if the shape of an object identifies its class. */
    boolean isRecognizable(Object value) {
        return recognizable.contains(SealedTypes.classOf(value));
    }

    /** Returns the name of the only member that has this shape, or null. */
    @Nullable
    String nameOfShape(Object shape) {
        return namesByShape.get(shape);
    }

    @Override
    public String idFromValue(DatabindContext context, Object value) {
        return idFromValueAndType(context, value, SealedTypes.classOf(value));
    }

    /** The subclass of a member that is not sealed is written, but cannot be read. */
    @Override
    public String idFromValueAndType(DatabindContext context, @Nullable Object value, Class<?> type) {
        String name = names.get(type);
        return name != null ? name : type.getSimpleName();
    }

    @Override
    public @Nullable JavaType typeFromId(DatabindContext context, String name) {
        Class<?> member = classes.get(name);
        return member == null ? null : context.constructType(member);
    }

    @Override
    public String getDescForKnownTypeIds() {
        return classes.keySet().toString();
    }

    @Override
    public JsonTypeInfo.Id getMechanism() {
        return JsonTypeInfo.Id.NAME;
    }
}
