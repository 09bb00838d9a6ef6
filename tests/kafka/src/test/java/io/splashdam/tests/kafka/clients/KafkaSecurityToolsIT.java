package io.splashdam.tests.kafka.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.config.security.AuthorizerConfig;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@code kafka-acls} and {@code kafka-configs}. */
@Tag("soak")
@Timeout(300)
class KafkaSecurityToolsIT {
    private final Splashdam splashdam = Splashdam.inMemory(
            Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "super.users", "User:ANONYMOUS"));
    private final String bootstrap = splashdam.listen(0);

    @AfterEach
    void close() {
        splashdam.close();
    }

    @Test
    void aclsAreAddedListedAndRemoved() throws Exception {
        String tool = "org.apache.kafka.tools.AclCommand --bootstrap-server " + bootstrap;
        String out = KafkaTool.batch(tool
                        + " --add --allow-principal User:alice --consumer --topic o --group g --resource-pattern-type prefixed\n"
                        + tool + " --remove --force --topic orders --resource-pattern-type match\n" + tool
                        + " --list\n")
                .succeeded()
                .out();
        assertThat(out.substring(out.indexOf("--list")))
                .contains("resourceType=GROUP, name=g", "User:alice")
                .doesNotContain("TOPIC");
        assertThat(Broker.of(splashdam).image().security().acls())
                .containsExactly(SecurityFixtures.acl("ALLOW alice READ GROUP g*"));
    }

    @Test
    void quotasAndPasswordsAreSetAndDescribed() throws Exception {
        configs("--alter --user alice --add-config producer_byte_rate=1024,request_percentage=50");
        configs("--alter --user alice --delete-config request_percentage");
        configs("--alter --user alice --add-config SCRAM-SHA-512=[iterations=8192,password=secret]");
        configs("--alter --ip-defaults --add-config connection_creation_rate=100");
        assertThat(configs("--describe --entity-type users"))
                .contains("producer_byte_rate=1024.0", "SCRAM-SHA-512=iterations=8192")
                .doesNotContain("request_percentage", "connection_creation_rate");
        assertThat(configs("--describe --ip-defaults")).contains("connection_creation_rate=100.0");
    }

    private String configs(String arguments) throws Exception {
        return KafkaTool.batch("kafka.admin.ConfigCommand --bootstrap-server " + bootstrap + " " + arguments + "\n")
                .succeeded()
                .out();
    }
}
