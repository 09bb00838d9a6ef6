package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.splashdam.streams.engine.serde.CheckedJson;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.SerializationException;
import org.junit.jupiter.api.Test;

/** Verifies that each unambiguous form of a value or a name is read, and that nothing is guessed or rounded. */
class ExportedValuesTest {
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    @Test
    void timesMayHaveASpaceAndAnyFormOfAnOffset() {
        for (String text : List.of(
                "2026-01-01 12:00:00+00",
                "2026-01-01 12:00Z",
                "2026-01-01 12:00:00 UTC",
                "2026-01-01 17:30:00.000+0530",
                "2026-01-01 04:00:00 -08:00",
                "2026-01-01T17:21:10+05:21:10")) {
            assertThat(read(Instant.class, "'" + text + "'")).isEqualTo(NOON);
            assertThat(read(OffsetDateTime.class, "'" + text + "'").toInstant()).isEqualTo(NOON);
            assertThat(read(ZonedDateTime.class, "'" + text + "'").toInstant()).isEqualTo(NOON);
        }
        assertThat(read(LocalDateTime.class, "'2026-01-01 00:46:40'")).isEqualTo("2026-01-01T00:46:40");
        assertThat(read(OffsetTime.class, "'12:00:00+02'")).hasToString("12:00+02:00");
    }

    @Test
    void aPointBeforeThreeDigitsIsNotGuessedForAnInteger() {
        refused(Long.class, "'12.000'", "12.000", "csv.locale");
        refused(Integer.class, "'-1.500'", "csv.locale");
        assertThat(read(Long.class, "12.000")).isEqualTo(12);
        assertThat(read(Long.class, "'1200.000'")).isEqualTo(1200);
    }

    @Test
    void aTextAmongNumbersIsNamedWithTheExpectedType() {
        for (Class<?> type : List.of(Long.class, Double.class, BigDecimal.class)) {
            refused(type, "'NA'", "\"NA\" is not a valid " + type.getSimpleName());
            refused(type, "'-'", "\"-\" is not a valid " + type.getSimpleName());
            refused(type, "'NULL'", "\"NULL\" is not a valid " + type.getSimpleName());
            refused(type, "'1.234,5'", "csv.locale");
        }
    }

    enum Unit {
        PIECE,
        MB,
        Mb
    }

    @Test
    void anEnumMayHaveAnyCase() {
        assertThat(read(Unit.class, "'piece'")).isEqualTo(Unit.PIECE);
        assertThat(read(Unit.class, "'Mb'")).isEqualTo(Unit.Mb);
        refused(Unit.class, "'pieces'", "pieces", "PIECE");
    }

    enum Size {
        SMALL,
        @JsonEnumDefaultValue
        OTHER
    }

    record Parcel(Size size) {}

    @Test
    void anUnknownConstantIsTheDeclaredDefault() {
        assertThat(read(Parcel.class, "{'size':'huge'}").size()).isEqualTo(Size.OTHER);
        assertThat(read(Parcel.class, "{'size':'small'}").size()).isEqualTo(Size.SMALL);
    }

    @Test
    void aDateThatCanMeanOnlyOneDayIsRead() {
        Random random = new Random(126);
        for (int round = 0; round < 300; round++) {
            LocalDateTime time =
                    LocalDate.ofEpochDay(random.nextInt(30_000)).atTime(random.nextInt(24), random.nextInt(60));
            for (String pattern :
                    "yyyy/MM/dd|yyyy-M-d|yyyy.MM.dd|dd.MM.yyyy|d.M.yyyy|d MMM yyyy|dd-MMM-yyyy|MMMM d, yyyy|d/M/yyyy|MM/dd/yyyy|dd-MM-yyyy"
                            .split("\\|", -1)) {
                String day =
                        DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).format(time);
                boolean hasOrder = !pattern.matches("[dM]{1,2}[/-][dM]{1,2}[/-]yyyy");
                if (hasOrder || time.getDayOfMonth() > 12 || time.getDayOfMonth() == time.getMonthValue()) {
                    String clock = DateTimeFormatter.ofPattern(round % 2 == 0 ? " H:mm" : " h:mm:ss a", Locale.ENGLISH)
                            .format(time);
                    assertThat(read(LocalDate.class, "'" + day + "'")).isEqualTo(time.toLocalDate());
                    assertThat(read(LocalDateTime.class, "'" + day + clock + "'"))
                            .isEqualTo(time);
                } else {
                    refused(LocalDate.class, "'" + day + "'", "order of day and month", "@JsonFormat(pattern");
                }
            }
        }
        assertThat(read(Instant.class, "'2026/01/01 13:00:00 +01:00'")).isEqualTo(NOON);
        for (String text : List.of("02.03.26", "30.02.2026", "03.25.2026", "2 Mai 2026", "1.1.2026 13:00 PM")) {
            refused(LocalDateTime.class, "'" + text + "'", text, "@JsonFormat(pattern");
        }
        refused(Patterns.class, "{'local':'3.4.2026'}", "3.4.2026");
    }

    record Tagged(List<String> tags, List<List<Integer>> grid, Set<Boolean> flags) {}

    @Test
    void anArrayOfPostgresFitsACollection() throws Exception {
        assertThat(read(Tagged.class, "{'tags':'{}','grid':'[0:1][1:1]={{1},{NULL}}','flags':'{t,f}'}"))
                .hasToString("Tagged[tags=[], grid=[[1], [null]], flags=[true, false]]");
        for (String text : List.of("{a", "{a,}", "{a}b", "{a{b}}", "{\\'a\\':1}")) {
            refused(Tagged.class, "{'tags':'" + text + "'}", "at /tags");
        }
        Random random = new Random(126);
        List<String> pieces = List.of("a", "NULL", "\"", "\\", ",", "{", "}", " ", "é");
        for (int round = 0; round < 500; round++) {
            List<String> tags = Stream.generate(() -> random.ints(random.nextInt(4), 0, pieces.size())
                            .mapToObj(pieces::get)
                            .collect(Collectors.joining()))
                    .limit(random.nextInt(4))
                    .toList();
            String array = tags.stream()
                    .map(tag -> tag.matches("[aé]+") ? tag : '"' + tag.replaceAll("[\"\\\\]", "\\\\$0") + '"')
                    .collect(Collectors.joining(",", "{", "}"));
            String json = JsonSerde.DEFAULT_MAPPER.writeValueAsString(Map.of("tags", array));

            assertThat(read(Tagged.class, json).tags()).as(array).isEqualTo(tags);
        }
    }

    @Test
    void aDateAndItsMidnightAreTheSame() {
        assertThat(read(LocalDateTime.class, "'2026-01-02'")).isEqualTo("2026-01-02T00:00:00");
        assertThat(read(LocalDate.class, "'2026-01-02 00:00:00'")).isEqualTo("2026-01-02");
    }

    @Test
    void noPartOfATimeIsGuessedOrDropped() {
        refused(Instant.class, "'2026-01-01 00:46:40'", "2026-01-01 00:46:40", "LocalDateTime", "timezone = \"UTC\"");
        refused(OffsetDateTime.class, "'2026-01-01'", "has no zone");
        refused(Instant.class, "'2026-01-01 00:46:40 CST'", "CST");
        refused(LocalDateTime.class, "'2026-01-01 00:46:40+02'", "has a zone", "Instant");
        refused(LocalDate.class, "'2026-01-01 00:46:40'", "has a time of day", "LocalDateTime");
        refused(LocalDate.class, "'01/02/2026'", "01/02/2026", "@JsonFormat(pattern");
        refused(LocalDateTime.class, "'2026-02-30 00:00:00'", "2026-02-30");
        refused(LocalDateTime.class, "'2026-01-01 00:00:00.1234567891'", "1234567891");
    }

    record Berlin(@JsonFormat(timezone = "Europe/Berlin") Instant at) {}

    @Test
    void aDeclaredZoneAppliesToTextsWithoutOne() {
        assertThat(read(Berlin.class, "{'at':'2026-01-01 13:00:00'}").at()).isEqualTo(NOON);
        assertThat(read(Berlin.class, "{'at':'2026-01-01 12:00:00+00'}").at()).isEqualTo(NOON);
        assertThat(write(new Berlin(NOON))).isEqualTo("{'at':'2026-01-01T12:00:00Z'}");
        refused(Berlin.class, "{'at':'2026-10-25 02:30:00'}", "occurs twice in Europe/Berlin");
        refused(Berlin.class, "{'at':'2026-03-29 02:30:00'}", "does not exist in Europe/Berlin");
    }

    @Test
    void aStoreNeedNotReadBackATimeWithADeclaredZone() {
        Codec<Berlin> codec = Codecs.forStore(JsonSerde.of(Berlin.class), "");

        assertThat(codec.forState()).isNotInstanceOf(CheckedJson.class);
    }

    record Patterns(
            @JsonFormat(pattern = "dd.MM.yyyy") LocalDate day,

            @JsonFormat(pattern = "d MMMM yyyy", locale = "de")
            List<LocalDate> days,

            @JsonFormat(pattern = "MM/dd/yyyy h:mm a") Optional<LocalDateTime> local,

            @JsonFormat(pattern = "yyyyMMddHHmm", timezone = "Europe/Berlin")
            Instant zoned,

            @JsonFormat(pattern = "dd/MMM/yyyy:HH:mm:ss Z") Instant logged) {}

    @Test
    void patternsAreReadAndWritten() {
        var day = LocalDate.of(2026, 3, 1);
        var value = new Patterns(day, List.of(day), Optional.of(day.atTime(13, 5)), NOON, NOON);
        String json = "{'day':'01.03.2026','days':['1 März 2026'],'local':'03/01/2026 1:05 PM',"
                + "'zoned':'202601011300','logged':'01/Jan/2026:12:00:00 +0000'}";

        assertThat(read(Patterns.class, json)).isEqualTo(value);
        assertThat(write(value)).isEqualTo(json);
        refused(Patterns.class, "{'day':'30.02.2026'}", "at /day", "30.02.2026", "dd.MM.yyyy");
    }

    record DayFirst(@JsonFormat(pattern = "yyyy-dd-MM") LocalDate day) {}

    @Test
    void aFieldWithAPatternAlsoReadsIsoUnlessTheTextLooksLikeThePattern() {
        assertThat(read(Patterns.class, "{'day':'2026-03-01'}").day()).isEqualTo("2026-03-01");
        assertThat(read(DayFirst.class, "{'day':'2026-03-01'}").day()).isEqualTo("2026-01-03");
        refused(DayFirst.class, "{'day':'2026-01-13'}", "2026-01-13", "yyyy-dd-MM");
        refused(Patterns.class, "{'day':'01/03/2026'}", "01/03/2026", "dd.MM.yyyy");
    }

    record NoZone(@JsonFormat(pattern = "yyyy-MM-dd HH:mm") Instant at) {}

    record WrongZone(@JsonFormat(timezone = "Europe/Bern") Instant at) {}

    record HalfDay(@JsonFormat(pattern = "yyyy-MM-dd hh:mm") LocalDateTime at) {}

    @Test
    void aFormatThatLeavesTheTimeOpenIsRefused() {
        refused(NoZone.class, "{'at':'2026-01-01 12:00'}", "timezone = \"UTC\"");
        assertThatThrownBy(() -> write(new NoZone(NOON))).hasMessageContaining("timezone = \"UTC\"");
        refused(WrongZone.class, "{'at':'2026-01-01 12:00'}", "Europe/Bern");
        refused(HalfDay.class, "{'at':'2026-01-01 03:00'}", "2026-01-01 03:00", "hh:mm");
    }

    @Test
    void booleansHaveTheFormsOfDatabases() {
        for (String json : List.of("'t'", "'True'", "'TRUE'", "'1'", "1", "'1.0'", "'yes'", "'Y'")) {
            assertThat(read(boolean.class, json)).as(json).isTrue();
        }
        for (String json : List.of("'f'", "'False'", "'0'", "0", "0.0", "'no'", "'N'")) {
            assertThat(read(Boolean.class, json)).as(json).isFalse();
        }
        for (String json : List.of("2", "-1", "0.5", "'maybe'")) {
            refused(Boolean.class, json, json.replace("'", ""));
        }
    }

    @Test
    void anIntegerMayHaveAFractionOfZero() {
        for (String json : List.of("'100.0'", "100.0", "'1e2'", "1.0E+2", "'100.00'")) {
            assertThat(read(long.class, json)).isEqualTo(100);
            assertThat(read(Integer.class, json)).isEqualTo(100);
            assertThat(read(short.class, json)).isEqualTo((short) 100);
            assertThat(read(Byte.class, json)).isEqualTo((byte) 100);
            assertThat(read(BigInteger.class, json)).isEqualTo(100);
        }
    }

    @Test
    void numbersAreNeitherTruncatedNorOverflow() {
        for (String quote : List.of("", "'")) {
            refused(long.class, quote + "1.5" + quote, "1.5", "fraction");
            refused(long.class, quote + "1.00000000000000000001" + quote, "1.00000000000000000001");
            refused(long.class, quote + "9223372036854775808" + quote, "9223372036854775808");
            refused(long.class, quote + "1e999999999" + quote, "1e999999999");
            refused(long.class, quote + "1e-999999999" + quote, "1e-999999999");
            // pandas writes this for 9007199254740993 in a column with nulls.
            refused(Long.class, quote + "9007199254740992.0" + quote, "may have been rounded");
            refused(int.class, quote + "2147483648.0" + quote, "2147483648.0");
            refused(short.class, quote + "32768" + quote, "32768");
            refused(byte.class, quote + "200" + quote, "200");
            refused(float.class, quote + "1e39" + quote, "1e39");
            refused(float.class, quote + "16777217" + quote, "16777217");
            refused(double.class, quote + "1e400" + quote, "1e400");
            refused(double.class, quote + "1e-400" + quote, "1e-400");
            refused(Double.class, quote + "9007199254740993" + quote, "9007199254740993", "BigDecimal");
            assertThat(read(BigDecimal.class, quote + "9007199254740993" + quote))
                    .hasToString("9007199254740993");
            assertThat(read(double.class, quote + "1234567890123456800" + quote))
                    .isEqualTo(1.2345678901234568e18);
            assertThat(read(double.class, quote + "-0.0e10" + quote)).isEqualTo(-0.0);
        }
    }

    @Test
    void infinityAndNanHaveSeveralForms() {
        for (String json : List.of("'inf'", "'Inf'", "'Infinity'", "'+inf'", "1e999", "9.0e+999", "'9e999'")) {
            assertThat(read(double.class, json)).as(json).isEqualTo(Double.POSITIVE_INFINITY);
        }
        assertThat(read(Float.class, "'-inf'")).isEqualTo(Float.NEGATIVE_INFINITY);
        assertThat(read(Double.class, "'nan'")).isNaN();
        refused(Long.class, "'NaN'", "NaN");
    }

    record Item(BigDecimal unitPrice, long id) {}

    record Cart(List<Item> lineItems, String cartName) {}

    static final class Bean {
        public BigDecimal unitPrice;
    }

    @Test
    void namesMayDifferInCaseAndSeparators() {
        var item = new Item(new BigDecimal("0.10"), 1);
        for (String name : List.of("unit_price", "Unit Price", "UNIT_PRICE", "unitprice", " unit-price")) {
            String json = "{'" + name + "':0.10,'x':{'id':[2]},'ID':1}";

            assertThat(read(Item.class, json)).isEqualTo(item);
            assertThat(read(Bean.class, json).unitPrice).isEqualTo(item.unitPrice());
            assertThat(read(Cart.class, "{'line_items':[" + json + "],'cart_name':'a'}"))
                    .isEqualTo(new Cart(List.of(item), "a"));
        }
        assertThat(write(item)).isEqualTo("{'unitPrice':0.10,'id':1}");
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Twins(String userName, String username) {}

    @Test
    void anExactNameWinsAndAmbiguousNamesAreRefused() {
        var item = new Item(BigDecimal.ONE, 1);

        assertThat(read(Item.class, "{'unit_price':'x','unitPrice':1,'id':1}")).isEqualTo(item);
        assertThat(read(Item.class, "{'unitPrice':1,'unit_price':2,'UNIT_PRICE':3,'id':1}"))
                .isEqualTo(item);
        assertThat(read(Twins.class, "{'user_name':'a','username':'b'}")).isEqualTo(new Twins("a", "b"));
        refused(Item.class, "{'unit_price':1,'Unit Price':2,'id':1}", "unit_price", "Unit Price", "@JsonProperty");
        refused(Twins.class, "{'user_name':'a'}", "user_name", "userName", "username");
        refused(Item.class, "{'unit_price':1,'_id':1}", "the primitive field id is missing");
        assertThat(read(Item.class, "{'unit_prize':1,'ID':1}").unitPrice()).isNull();
    }

    @Test
    void anErrorNamesTheColumnAsTheInputSpellsIt() {
        refused(Cart.class, "{'Line Items':[{'unit_price':'lots'}]}", "at /Line Items/0/unit_price: ", "\"lots\"");
    }

    private static void refused(Class<?> type, String json, String... parts) {
        assertThatThrownBy(() -> read(type, json), "%s as %s", json, type)
                .isInstanceOf(SerializationException.class)
                .hasMessageContainingAll(parts);
    }

    /** Reads with the shortcut for records, and with Jackson's general code. */
    private static <T> T read(Class<T> type, String json) {
        byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
        T read = JsonSerde.of(type).deserializer().deserialize("t", bytes);
        T general = JsonSerde.of(type, JsonSerde.DEFAULT_MAPPER).deserializer().deserialize("t", bytes);
        if (type.isRecord()) {
            assertThat(general).isEqualTo(read);
        }
        return read;
    }

    @SuppressWarnings("unchecked")
    private static <T> String write(T value) {
        byte[] json = JsonSerde.of((Class<T>) value.getClass()).serializer().serialize("t", value);
        return new String(json, UTF_8).replace('"', '\'');
    }
}
