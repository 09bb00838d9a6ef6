package io.splashdam.pipeline.internal.preview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.PreviewOptions;
import io.splashdam.pipeline.internal.preview.Invoices.Rule;
import io.splashdam.streams.LogConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Previews a changed rule over TCP: beside a service, and then as a user who may only read topics and describe groups. */
@Timeout(240)
class PreviewOnClusterIT {
    private static final Map<String, String> SETTINGS = Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found", "true",
            "group.initial.rebalance.delay.ms", "0");

    @TempDir
    Path temp;

    @Test
    void theReportIsTheDifferenceOfTwoQueries() throws Exception {
        try (Splashdam broker = Splashdam.inMemory(SETTINGS)) {
            previewOn(broker.listen(0));
        }
    }

    @Test
    @Tag("soak")
    void theReportIsTheDifferenceOfTwoQueriesOnApacheKafka() throws Exception {
        String[] settings = SETTINGS.entrySet().stream().map(Object::toString).toArray(String[]::new);
        try (KafkaProcess kafka = KafkaProcess.start(temp, settings)) {
            previewOn(kafka.bootstrap());
        }
    }

    private void previewOn(String bootstrap) throws Exception {
        try (var invoices = new Invoices(bootstrap);
                Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            admin.createTopics(List.of(new NewTopic("invoices", 3, (short) 1)))
                    .all()
                    .get();
            invoices.write(10);
            try (Pipeline live = build(Rule.LIVE, bootstrap)) {
                live.serve();
                assertThat(live.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
                invoices.expectDifferenceOfQueries(preview(bootstrap));
                invoices.write(3);
                assertThat(live.awaitCaughtUp(Duration.ofMinutes(1))).isTrue();
            }

            allowOnlyReading(admin);
            Preview later = preview(bootstrap);

            invoices.expectDifferenceOfQueries(later);
            assertThat(later.isCatchUp()).isTrue();
            assertThat(later.replayed()).isEqualTo(80);
            assertThat(later.notes())
                    .singleElement()
                    .asString()
                    .contains("continues an earlier one", "PreviewOptions.all()");
        }
    }

    private Pipeline build(Rule rule, String bootstrap) {
        return rule.pipeline().set("state.dir", temp.resolve("state")).build(LogConnection.to(bootstrap, Map.of()));
    }

    private Preview preview(String bootstrap) throws InterruptedException {
        try (Pipeline candidate = build(Rule.CHANGED, bootstrap)) {
            return candidate.preview(new PreviewOptions().directory(temp.resolve("preview")));
        }
    }

    /** A resource with any ACL refuses all other operations. */
    private static void allowOnlyReading(Admin admin) throws Exception {
        admin.createAcls(List.of(
                        allow(ResourceType.GROUP, AclOperation.DESCRIBE),
                        allow(ResourceType.TRANSACTIONAL_ID, AclOperation.DESCRIBE),
                        allow(ResourceType.TOPIC, AclOperation.READ)))
                .all()
                .get();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, "invoices");
        await().untilAsserted(() -> assertThatThrownBy(
                        () -> admin.describeConfigs(List.of(topic)).all().get())
                .hasCauseInstanceOf(TopicAuthorizationException.class));
    }

    private static AclBinding allow(ResourceType type, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, "*", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
    }
}
