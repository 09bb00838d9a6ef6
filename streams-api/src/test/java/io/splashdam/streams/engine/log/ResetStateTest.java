package io.splashdam.streams.engine.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ResetStateTest {
    private static final String STEPS = "{\"deleted\":{\"a\":[\"a-all-changelog\"]},\"emptied\":{}}";

    @Test
    void theStoredTextsAreReadAndWritten() {
        expect("", new ResetState.Untouched());
        expect("done 2026-11-21T10:15:30.120Z", new ResetState.Done("2026-11-21T10:15:30.120Z"));
        expect("pending " + STEPS, new ResetState.PendingReset(STEPS));
        expect("pending " + STEPS + "\nrollback before v2", new ResetState.PendingReturn(STEPS, "before v2"));
        expect("pending " + STEPS + "\nrescale --tasks 12", new ResetState.PendingRescale(STEPS, 12));
    }

    @Test
    void theNameOfADirectoryDoesNotDecideTheOperation() {
        var state = new ResetState.PendingReturn(STEPS, "a\nrescale --tasks 2");
        assertThat(ResetState.parse(state.encode())).isEqualTo(state);
    }

    @Test
    void unknownTextsArePending() {
        expect("paused", new ResetState.Unknown("", "paused"));
        expect("pending {}\nmerge", new ResetState.Unknown("{}", "pending {}\nmerge"));
    }

    private static void expect(String text, ResetState state) {
        assertThat(ResetState.parse(text)).isEqualTo(state);
        assertThat(state.encode()).isEqualTo(text);
    }
}
