package io.splashdam.broker.failure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.config.setting.Secret;
import io.splashdam.broker.storage.Location;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownAddressTest {
    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            https://chat.example/T0/hunter2?k=hunter2 https://chat.example
            http://me:hunter2@[::1]:9200/_bulk http://[::1]:9200
            http://search:9200#hunter2 http://search:9200
            https://chat.example/a@hunter2 https://chat.example
            http://me:2hunter/2@search http://me
            chat.example/hunter2 chat.example
            """)
    void anOriginHasOnlySchemeHostAndPort(String address, String shown) {
        assertThat(ShownAddress.origin(address)).isEqualTo(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ' ', textBlock = """
            jdbc:postgresql://db/shop?password=hunter2 jdbc:postgresql://db/shop
            jdbc:mysql://me:hunter2@db:3306/shop jdbc:mysql://db:3306/shop
            jdbc:mysql://(host=db,password=hunter2)/shop jdbc:mysql://(host=db,password=[hidden])/shop
            jdbc:h2:./shop;PASSWORD=hunter2 jdbc:h2:./shop
            jdbc:oracle:thin:me/hunter2@db:1521/shop jdbc:oracle:thin:@db:1521/shop
            http://me:hunter2@a,http://me:hunter2@b http://a,http://b
            """)
    void otherAddressesKeepTheirPath(String address, String shown) {
        assertThat(ShownAddress.withoutSecrets(address)).isEqualTo(shown);
    }

    @Test
    void aSettingIsShownWithoutTheLoginInItsUrl() {
        assertThat(Secret.shown("registry.url", "http://me:hunter2@registry")).isEqualTo("http://registry");
    }

    @ParameterizedTest
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a path cannot contain a URL")
    @CsvSource({"s3://key:hunter2@bucket/in", "https://me:hunter2@files/in.csv", "https://files/in.csv?sig=hunter2"})
    void aRefusedLocationIsShownWithoutItsSecrets(String url) {
        assertThatThrownBy(() -> Location.of(Path.of(url)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageNotContaining("hunter2");
    }
}
