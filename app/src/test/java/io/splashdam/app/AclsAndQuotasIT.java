package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.config.security.AuthorizerConfig;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class AclsAndQuotasIT {
    private static TestBroker broker;

    @BeforeAll
    static void start() {
        var splashdam = Splashdam.inMemory(
                Map.of("authorizer.class.name", AuthorizerConfig.STANDARD, "super.users", "User:ANONYMOUS"));
        broker = new TestBroker(splashdam, splashdam.listen(0));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void shortOptionsAddAndRemovePrefixes() {
        rows("acls --allow alice --read --write --topic orders* --group billing*");
        assertThat(rows("acls --user alice"))
                .containsExactly(
                        "User:alice ALLOW READ GROUP billing PREFIXED *",
                        "User:alice ALLOW READ TOPIC orders PREFIXED *",
                        "User:alice ALLOW WRITE TOPIC orders PREFIXED *");
        rows("acls --remove --allow alice --write --topic orders*");
        assertThat(rows("acls --topic orders-eu --resource-pattern-type match")).hasSize(1);
        assertThat(broker.run("acls --remove --allow alice --write --topic orders*")
                        .exitCode())
                .isEqualTo(3);
        rows("acls --remove --user alice --force");
        assertThat(rows("acls --user alice")).isEmpty();
    }

    @Test
    void kafkasOptionsKeepTheirMeaning() throws IOException {
        rows("acls --add --allow-principal User:bob --producer --topic t --transactional-id x");
        rows("acls --add --deny-principal User:bob --deny-host 10.0.0.0/8 --cluster");
        assertThat(broker.json("acls --list --principal User:bob").findValuesAsString("operation"))
                .containsExactly("ALL", "CREATE", "DESCRIBE", "WRITE", "DESCRIBE", "WRITE");
    }

    @Test
    void quotasAreSetListedAndRemoved() throws IOException {
        rows("quotas --user alice --produce 10mb --mutations 0.5");
        rows("quotas --ip-defaults --connections 1000");
        assertThat(rows("quotas"))
                .containsExactly(
                        "- - <default> connection_creation_rate 1000",
                        "alice - - controller_mutation_rate 0.5",
                        "alice - - producer_byte_rate 10485760");
        rows("quotas --user alice --mutations none");
        assertThat(broker.json("quotas --user alice").findValuesAsString("value"))
                .containsExactly("10485760");
        rows("quotas --user alice --remove");
        assertThat(rows("quotas")).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "acls --allow eve --topic t",
                "acls --allow eve --read",
                "acls --allow eve --write --group g",
                "acls --deny eve --read --topic *secret",
                "acls --deny eve --read --topic payroll,secret",
                "acls --deny eve --read --topic payroll,secret*",
                "acls --deny eve --read --topic secret-[0-9]+",
                "acls --deny eve --read --topic t --deny-host example.org",
                "acls --allow eve --read --topic t --deny-host 10.0.0.1",
                "acls --add --deny-principal User:eve --topic secret*",
                "acls --remove --topic t",
                "acls --remove --force",
                "quotas --produce 1mb",
                "quotas --user * --produce 1mb",
                "quotas --user eve --produce 0",
                "quotas --user eve --connections 5"
            })
    void commandThatWouldNotDoWhatItSuggestsIsRefused(String command) {
        CommandRun run = broker.run(command);
        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).hasLineCount(1);
    }

    private static List<String> rows(String command) {
        CommandRun run = broker.run(command);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out()
                .lines()
                .skip(1)
                .map(line -> line.strip().replaceAll(" +", " "))
                .toList();
    }
}
