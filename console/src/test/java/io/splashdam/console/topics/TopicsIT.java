package io.splashdam.console.topics;

import static io.splashdam.broker.access.SecurityFixtures.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.access.SecurityFixtures;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.console.Api;
import io.splashdam.console.Browser;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicsIT {
    private static final String SETTINGS = "topics/orders/settings";

    @Test
    void aTopicIsCreatedAndASettingIsChangedInTheBrowser() {
        try (Splashdam splashdam = Splashdam.inMemory();
                Browser browser = Browser.open(splashdam.console(0), "topics")) {
            browser.click("Create a topic…").run("await page.getByLabel('Name').fill('orders')");
            browser.click("Create").click("Partitions").see("In sync");
            browser.click("Consumer groups").see("No group has committed");
            browser.go(SETTINGS + "?filter=retention.ms").click("Edit retention.ms");
            browser.run("await page.getByLabel('Value').fill('3d')");
            browser.click("Save")
                    .see("deletes the records that are older than 3 days")
                    .checkAccessibility();
            assertThat(settingsOf(splashdam)).isEmpty();

            browser.run("await page.getByLabel('I accept').check()");
            browser.click("Save").see("259200000");
            assertThat(settingsOf(splashdam)).containsEntry("retention.ms", "259200000");

            browser.click("Reset retention.ms").click("Reset").see("604800000");
            assertThat(settingsOf(splashdam)).isEmpty();
            browser.click("Topics").see("orders", "table").checkAccessibility();
        }
    }

    @Test
    void theListHidesInternalTopicsAndIsSortedAndPaged() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            Api api = new Api(splashdam.console(0));
            Map.of("a", 2, "b", 3, "c", 1, "a-changelog", 4)
                    .forEach((name, partitions) -> api.post("topics", Map.of("name", name, "partitions", partitions))
                            .json());

            assertThat(names(api, "topics?sort=-partitions&skip=1")).containsExactly("a", "c");
            assertThat(names(api, "topics?internal=true&filter=A")).containsExactly("a", "a-changelog");
        }
    }

    @Test
    void invalidInputChangesNothing() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            Api api = new Api(splashdam.console(0));
            api.post("topics", Map.of("name", "orders")).json();

            api.post("topics", Map.of("name", "orders")).error(409);
            api.post("topics", Map.of("name", "../a")).error(400);
            api.post("topics", Map.of("name", "a", "partitions", 0)).error(400);
            api.post("topics", Map.of("name", "a", "partitions", Integer.MAX_VALUE))
                    .error(400);
            api.post("topics", Map.of("name", "a", "replicas", 2)).error(400);
            api.post("topics", Map.of("name", "a", "settings", Map.of("x", "1")))
                    .error(400);
            api.post(SETTINGS, Map.of("name", "retention.ms", "value", "soon")).error(400);
            assertThat(api.post(SETTINGS, Map.of("name", "retension.ms", "value", "1"))
                            .error(400))
                    .contains("retention.ms");
            api.get("topics/none/partitions").error(404);
            api.post("topics/none/settings", Map.of("name", "retention.ms")).error(404);

            assertThat(names(api, "topics")).containsExactly("orders");
            assertThat(settingsOf(splashdam)).isEmpty();
        }
    }

    @Test
    void eachRouteRequiresKafkasPermission() {
        try (Splashdam splashdam = Splashdam.inMemory(SecurityFixtures.brokerSettings())) {
            List.of("orders", "secret").forEach(name -> splashdam.client().createTopic(name, 1, Map.of()));
            for (String group : List.of("own", "other")) {
                Broker.of(splashdam)
                        .client()
                        .groupOffsets()
                        .commit(group, Map.of(new TopicPartition("orders", 0), 0L))
                        .join();
            }
            SecurityFixtures.addUser(Broker.of(splashdam), "ann");
            SecurityFixtures.addAcls(Broker.of(splashdam), "ALLOW ann READ TOPIC orders", "ALLOW ann READ GROUP own");
            Api ann = new Api(splashdam.console(0)).as("ann", PASSWORD);
            Map<String, String> edit = Map.of("name", "retention.ms", "value", "-1");

            assertThat(names(ann, "topics?internal=true")).containsExactly("orders");
            assertThat(ann.get("topics/orders/groups").json().findValuesAsString("id"))
                    .containsExactly("own");
            for (String path : List.of("secret", "none", "secret/partitions", "secret/groups", "orders/settings")) {
                ann.get("topics/" + path).error(403);
            }
            ann.post(SETTINGS, edit).error(403);
            ann.post("topics", Map.of("name", "new")).error(403);

            SecurityFixtures.addAcls(
                    Broker.of(splashdam), "ALLOW ann ALTER_CONFIGS TOPIC orders", "ALLOW ann CREATE TOPIC new");
            ann.post(SETTINGS, edit).json();
            ann.post("topics", Map.of("name", "new")).json();
        }
    }

    private static List<String> names(Api api, String path) {
        return api.get(path).json().findValuesAsString("name");
    }

    private static Map<String, String> settingsOf(Splashdam splashdam) {
        return Broker.of(splashdam).client().cluster().topic("orders").configs();
    }
}
