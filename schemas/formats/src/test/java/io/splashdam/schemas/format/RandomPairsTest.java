package io.splashdam.schemas.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** If two different random schemas are judged compatible, the format's library reads the data of one with the other. */
class RandomPairsTest {
    private static final long FIRST_SEED = Long.getLong("seed", 1);

    interface RandomFormat {
        String schema(Choices choices);

        /** Writes random data with one schema and reads it with the other. Returns the number of values. */
        int writeAndRead(ParsedSchema writer, ParsedSchema reader, SplittableRandom random) throws IOException;
    }

    /** Decides each question by the seed. A variant decides a few of them differently. */
    record Choices(long seed, int variant) {
        int pick(String question, int count) {
            long key = seed * 1_000_000_007L + question.hashCode();
            SplittableRandom own = new SplittableRandom(key * 31 + variant + 1);
            return (own.nextInt(100) < 4 ? own : new SplittableRandom(key)).nextInt(count);
        }

        String pick(String question, String... answers) {
            return answers[pick(question, answers.length)];
        }
    }

    @ParameterizedTest
    @EnumSource
    void compatibleSchemasReadEachOthersData(SchemaType type) {
        run(type, Integer.getInteger("pairs", 80), reason -> true);
    }

    @Tag("soak")
    @ParameterizedTest
    @EnumSource
    void manyPairs(SchemaType type) {
        run(type, 10_000 * Integer.getInteger("soak.percent", 100) / 100, reason -> true);
    }

    /** Each fault is the loss of the rule that gives a reason. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AVRO | cannot be read as
            AVRO | has no default
            AVRO | neither this symbol
            PROTOBUF | cannot be read as
            PROTOBUF | is required in the reader
            PROTOBUF | shares a oneof
            JSON | is stricter
            JSON | is required
            JSON | several alternatives
            """)
    void findsPlantedFaults(SchemaType type, String lostRule) {
        assertThatThrownBy(() -> run(type, 10_000, reason -> !reason.contains(lostRule)))
                .hasMessageStartingWith("Seed ")
                .hasMessageContaining(lostRule);
    }

    private static void run(SchemaType type, int pairs, Predicate<String> isRule) {
        RandomFormat format = switch (type) {
            case AVRO -> new RandomAvro();
            case PROTOBUF -> new RandomProtobuf();
            case JSON -> new RandomJson();
        };
        int different = 0;
        int compatible = 0;
        long values = 0;
        for (long seed = FIRST_SEED; compatible < pairs && seed < FIRST_SEED + 100L * pairs; seed++) {
            String writerText = format.schema(new Choices(seed, 0));
            String readerText = format.schema(new Choices(seed, 1));
            if (writerText.equals(readerText)) {
                continue;
            }
            Object reasons = "";
            try {
                ParsedSchema writer = type.parse(writerText, Map.of());
                ParsedSchema reader = type.parse(readerText, Map.of());
                reasons = reader.whyCannotRead(writer);
                different++;
                if (reader.whyCannotRead(writer).stream().noneMatch(isRule)) {
                    compatible++;
                    values += format.writeAndRead(writer, reader, new SplittableRandom(seed));
                    assertThat(type.parse(writer.serialized(), Map.of()).identity())
                            .isEqualTo(writer.identity());
                    assertThat(writer.normalized().whyCannotRead(writer)).isEmpty();
                }
            } catch (IOException | RuntimeException | AssertionError e) {
                throw new AssertionError(
                        "Seed " + seed
                                + "; alone: mvn -pl schemas/formats test -Dtest='RandomPairsTest#compatible*' -Dseed="
                                + seed + " -Dpairs=1\nwriter: " + writerText + "\nreader: " + readerText
                                + "\nreasons: " + reasons,
                        e);
            }
        }
        System.out.printf(
                "%s: %d of %d different pairs are compatible, %d values were read%n",
                type, compatible, different, values);
        if (pairs > 100) {
            assertThat(compatible).isEqualTo(pairs).isBetween(different / 5, different * 9 / 10);
            assertThat(values).isGreaterThan(5L * pairs);
        }
    }
}
