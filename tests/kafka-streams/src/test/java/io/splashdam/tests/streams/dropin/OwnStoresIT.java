package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.example.dropin.stores.MockPrograms;
import org.example.dropin.stores.OwnStorePrograms;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same compiled programs with stores of their own on both libraries. */
class OwnStoresIT {
    @ParameterizedTest
    @ValueSource(strings = {"contexts", "inMemoryStores"})
    void mockContextsBehaveTheSame(String method) throws Exception {
        compare(MockPrograms.class, method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dslInMemory", "processors"})
    void ownStoresReceiveTheSameBytes(String method) throws Exception {
        compare(OwnStorePrograms.class, method);
    }

    @Test
    @Tag("soak")
    void persistentStoresBehaveTheSame() throws Exception {
        compare(MockPrograms.class, "persistentStores");
    }

    @Test
    @Tag("soak")
    void persistentOwnStoresReceiveNoTimestamps() throws Exception {
        compare(OwnStorePrograms.class, "dslPersistent");
    }

    @Test
    @Tag("soak")
    void oldVersionsAreEqual() throws Exception {
        compare(OwnStorePrograms.class, "oldVersions");
    }

    private static void compare(Class<?> program, String method) throws Exception {
        List<?> expected = (List<?>) program.getMethod(method).invoke(null);
        List<?> found = (List<?>) Library.SPLASHDAM.call(program, method);

        assertThat(expected).isNotEmpty();
        for (int i = 0; i < Math.min(expected.size(), found.size()); i++) {
            assertThat(found.get(i)).as("observation %d of %s", i, method).isEqualTo(expected.get(i));
        }
        assertThat(found).hasSameSizeAs(expected);
    }
}
