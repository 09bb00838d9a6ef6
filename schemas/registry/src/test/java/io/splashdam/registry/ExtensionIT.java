package io.splashdam.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.junit.SplashdamExtension;
import io.splashdam.junit.SplashdamTest;
import org.junit.jupiter.api.Test;

@SplashdamTest(schemas = true)
class ExtensionIT {
    @Test
    void theRegistryKeepsItsAddressAndSchemasInARestart(SplashdamExtension splashdam) {
        var rest = new Rest(splashdam.schemaRegistryUrl());
        rest.register("s", "'string'").is("{'id':1}");

        splashdam.restart();

        assertThat(splashdam.schemaRegistryUrl()).isEqualTo(rest.url());
        rest.get("/subjects").is("['s']");
    }
}
