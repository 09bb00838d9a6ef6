package io.splashdam.streams.engine.remedy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class RemedyTest {
    @Test
    void eachAudienceGetsItsForm() {
        expect(Audience.TOOL, "`splashdam recalculate FILE`");
        expect(Audience.PROGRAM, "this program's `recalculate`");
        expect(Audience.JAVA, "`pipeline.recalculate()`");
    }

    @Test
    void aFailedCommandRestoresTheAudience() {
        Audience.TOOL.during(() -> {
            assertThatThrownBy(() -> Audience.PROGRAM.during(() -> {
                        throw new IllegalStateException();
                    }))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(Audience.current()).isEqualTo(Audience.TOOL);
            return 0;
        });
        assertThat(Audience.current()).isEqualTo(Audience.JAVA);
    }

    @Test
    void aPathBecomesAJavaLiteral() {
        assertThat(Remedy.rollback("C:\\saved").java()).contains("rollback(\"C:\\\\saved\")");
    }

    private static void expect(Audience audience, String text) {
        audience.during(() -> {
            assertThat(Remedy.RECALCULATE).hasToString(text);
            return 0;
        });
    }
}
