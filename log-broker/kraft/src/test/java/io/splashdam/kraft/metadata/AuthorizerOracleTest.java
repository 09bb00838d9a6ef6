package io.splashdam.kraft.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.config.setting.IpLiteral;
import java.io.IOException;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the decisions of {@link Authorizer} with those of Kafka's, for random ACLs whose short names overlap in every way. */
class AuthorizerOracleTest {
    private static final List<String> NAMES = List.of("*", "a", "b", "aa", "ab", "aab", "aba", "abab");
    private static final List<String> ADDRESSES = List.of("10.0.0.1", "10.0.0.200", "10.1.0.1", "0:0:0:0:0:0:0:1");
    private static final List<String> HOSTS =
            List.of("*", "*", "*", "10.0.0.1", "10.0.0.0/25", "10.0.0.0/15", "::/64", "localhost");
    private static final List<ResourceType> TYPES = List.of(ResourceType.TOPIC, ResourceType.GROUP);

    private final Random random = new Random(801);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void decisionsAreThoseOfStandardAuthorizer(boolean allowsWithoutAcl) throws IOException {
        try (var metrics = new Metrics();
                var kafka = new StandardAuthorizer()) {
            kafka.configure(Map.of("super.users", "User:root", "allow.everyone.if.no.acl.found", allowsWithoutAcl));
            kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
            kafka.completeInitialLoad();
            var current = new AtomicReference<SecurityImage>();
            var ours = new Authorizer(
                    new AuthorizerConfig(true, Set.of("User:root"), allowsWithoutAcl),
                    current::get,
                    new AuditLog(InstantSource.system()));
            for (int round = 0; round < 300; round++) {
                current.set(new SecurityImage(
                        Map.of(),
                        Stream.generate(this::randomAcl).limit(round % 60).collect(Collectors.toSet()),
                        Map.of()));
                MetadataImage image = Images.after(
                        MetadataImage.EMPTY, SecurityRecords.of(current.get()).toArray(ApiMessage[]::new));
                assertThat(new SecurityConverter().convert(image)).isEqualTo(current.get());
                kafka.loadSnapshot(image.acls().acls());
                for (int i = 0; i < 10; i++) {
                    compare(kafka, ours, current.get());
                }
            }
        }
    }

    @Test
    void onlySuperUsersAreAdmittedBeforeTheAclsAreLoaded() {
        var authorizer = new Authorizer(
                new AuthorizerConfig(true, Set.of("User:root"), true),
                () -> null,
                new AuditLog(InstantSource.system()));
        assertThat(Stream.of("User:root", "User:alice"))
                .filteredOn(user -> authorizer
                        .permissionsOf(new Caller(user, InetAddress.getLoopbackAddress(), ""))
                        .allowsDescribing("a"))
                .containsExactly("User:root");
    }

    private void compare(StandardAuthorizer kafka, Authorizer ours, SecurityImage image) {
        var caller = new Caller(
                any(List.of("User:alice", "User:alice", "User:bob", "User:root")), IpLiteral.parse(any(ADDRESSES)), "");
        var context = new RequestContext(
                null, "", caller.address(), new KafkaPrincipal(caller.type(), caller.user()), null, null, null, false);
        ResourceType type = any(TYPES);
        String name = any(NAMES);
        var resource = new ResourcePattern(
                org.apache.kafka.common.resource.ResourceType.fromCode(type.code()), name, PatternType.LITERAL);
        for (AclOperation operation : EnumSet.complementOf(EnumSet.of(AclOperation.ALL))) {
            var action = new Action(
                    org.apache.kafka.common.acl.AclOperation.valueOf(operation.name()), resource, 1, false, false);
            assertThat(ours.permissionsOf(caller).allows(operation, type, name))
                    .as("%s %s with %s", caller, action, image)
                    .isEqualTo(kafka.authorize(context, List.of(action)).get(0) == AuthorizationResult.ALLOWED);
        }
    }

    private Acl randomAcl() {
        return new Acl(
                any(TYPES),
                any(NAMES),
                random.nextBoolean(),
                any(List.of("User:alice", "User:root", "User:*", "Group:alice")),
                any(HOSTS),
                any(List.of(AclOperation.values())),
                random.nextInt(3) > 0);
    }

    private <T> T any(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }
}
