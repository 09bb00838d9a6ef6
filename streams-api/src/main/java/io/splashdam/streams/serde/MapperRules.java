package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import java.time.ZonedDateTime;
import java.util.Locale;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.StdDateFormat;

/** Configures the mappers of {@link JsonSerde}. */
final class MapperRules {
    private MapperRules() {}

    static JsonMapper.Builder builder() {
        SimpleModule module = new SimpleModule("splashdam").setDeserializerModifier(new CheckedFields.Modifier());
        module.setSerializerModifier(new HiddenFields());
        IsoTimes.addTo(module);
        JsonMapper.Builder builder = storedFormat()
                .addModules(module, new Optionals())
                .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS, EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .withCoercionConfig(
                        LogicalType.Boolean, rule -> rule.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail))
                .withCoercionConfig(
                        LogicalType.Enum,
                        rule -> rule.setCoercion(CoercionInputShape.EmptyString, CoercionAction.AsNull));
        ColumnTexts.addTo(builder);
        return JsonCodec.withValueModules(builder);
    }

    /**
     * Returns a builder that writes and reads as Jackson 2 does, because stores and the partitions of keys depend on these
     * bytes. Jackson's own switch for that leaves out the rules that follow it here. {@code StoredJsonTest} has the bytes.
     */
    private static JsonMapper.Builder storedFormat() {
        return JsonMapper.builder(JsonCodec.newFactory())
                .configureForJackson2()
                .defaultDateFormat(new StdDateFormat().withZeroOffsetAsZ(false))
                // Setting the format has switched this off.
                .enable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS)
                .accessorNaming(new AccessorNames())
                .changeDefaultVisibility(usual ->
                        usual.withCreatorVisibility(Visibility.ANY).withScalarConstructorVisibility(Visibility.ANY))
                .addModule(new SimpleModule("splashdam-texts")
                        .setDeserializerModifier(new LocaleTexts())
                        .addSerializer(Locale.class, ToStringSerializer.instance)
                        .addKeySerializer(Locale.class, new ToStringKey())
                        .addKeySerializer(ZonedDateTime.class, new ToStringKey()));
    }

    private static final class ToStringKey extends ValueSerializer<Object> {
        @Override
        public void serialize(Object key, JsonGenerator out, SerializationContext context) {
            out.writeName(key.toString());
        }
    }
}
