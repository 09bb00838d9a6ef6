package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.values.InstantText;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Compares {@link InstantText} with the methods of {@link Instant}. */
class InstantTextTest {
    private final long seed = Long.getLong("seed", 1);
    private final Random random = new Random(seed);

    @Test
    void validAndDamagedTextsHaveTheSameResults() {
        RandomValues values = new RandomValues(random);
        for (int round = Integer.getInteger("rounds", 5_000); round > 0; round--) {
            Instant instant = values.instant();
            assertThat(InstantText.format(instant)).as("-Dseed=%d", seed).isEqualTo(instant.toString());
            StringBuilder text = new StringBuilder(instant.toString());
            expectSame(text.toString());
            int at = random.nextInt(text.length());
            String other =
                    values.oneOf("" + random.nextInt(10), "" + "-+:.TZtz /\u0663".charAt(random.nextInt(11)), "");
            expectSame(text.replace(at, at + random.nextInt(2), other).toString());
        }
    }

    @Test
    void specialTimesHaveTheSameResults() {
        for (String day :
                "0000-01-01 2024-02-29 2100-02-29 2026-04-31 2026-00-01 2026-13-01 9999-12-31".split(" ", -1)) {
            for (String time :
                    "24:00:00Z 23:59:60Z 12:00:60Z 12:00:00.Z 12:00:00.1Z 12:00Z 12:00:00+01:00".split(" ", -1)) {
                expectSame(day + "T" + time);
            }
        }
        expectSame("");
    }

    @Test
    void theEndsOfAllMonthsHaveTheSameResults() {
        for (String year : "0000 0001 1900 1969 2000 2023 2024 2100 9996".split(" ", -1)) {
            for (int month = 0; month <= 13; month++) {
                for (int day : new int[] {0, 1, 28, 29, 30, 31, 32}) {
                    expectSame("%s-%02d-%02dT23:59:59Z".formatted(year, month, day));
                }
            }
        }
    }

    @Test
    void noOtherByteHasTheUsualForm() {
        byte[] usual = "2020-01-10T10:00:00.5Z".getBytes(ISO_8859_1);
        for (int at = 0; at < usual.length; at++) {
            for (int other = 0; other < 256; other++) {
                byte[] text = usual.clone();
                text[at] = (byte) other;
                if (other != usual[at] && !(Character.isDigit(usual[at]) && other >= '0' && other <= '9')) {
                    assertThat(InstantText.parseUsual(text, 0, text.length)).isNull();
                }
            }
        }
    }

    @Test
    void datesHaveTheSameResults() {
        for (int round = 0; round < 5_000; round++) {
            LocalDate date = LocalDate.ofEpochDay(random.nextLong(-800_000, 3_000_000));
            assertThat(InstantText.format(date)).isEqualTo(date.toString());
            assertThat(InstantText.parseUsualDate(date.toString()))
                    .isEqualTo(date.toString().length() == 10 ? date : null);
        }
        assertThat(InstantText.parseUsualDate("2026-0x-01")).isNull();
        assertThat(InstantText.parseUsualDate("2026/03/01")).isNull();
        assertThatThrownBy(() -> InstantText.parseUsualDate("2100-02-29")).isInstanceOf(DateTimeException.class);
    }

    private void expectSame(String text) {
        assertThat(result(InstantText::parse, text))
                .as("%s, -Dseed=%d", text, seed)
                .isEqualTo(result(Instant::parse, text));
    }

    private static Object result(Function<String, Instant> parse, String text) {
        try {
            return parse.apply(text);
        } catch (DateTimeException e) {
            return "refused";
        }
    }
}
