package io.splashdam.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the annotation {@link SplashdamTest}. */
@Timeout(60)
@SplashdamTest(
        topics = {"orders", "payments"},
        partitions = 3,
        settings = "auto.create.topics.enable=false",
        onDisk = true)
class SplashdamTestIT {
    private final String inConstructor;

    SplashdamTestIT(@BootstrapServers String bootstrap) {
        inConstructor = bootstrap;
    }

    @Test
    void parametersReceiveAddressAndExtension(@BootstrapServers String bootstrap, SplashdamExtension splashdam) {
        assertThat(bootstrap).isEqualTo(inConstructor).isEqualTo(splashdam.bootstrap());
        assertThat(splashdam.directory()).isDirectoryContaining("glob:**/splashdam.properties");
    }

    @Test
    void topicsAndSettingsAreApplied(SplashdamExtension splashdam) {
        assertThat(splashdam.client().partitionCount("orders")).isEqualTo(3);
        assertThat(splashdam.broker().config().isAutoCreateTopicsEnabled()).isFalse();
    }
}
