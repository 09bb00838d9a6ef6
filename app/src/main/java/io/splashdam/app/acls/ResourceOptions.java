package io.splashdam.app.acls;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name resources. */
final class ResourceOptions {
    @Option(
            names = "--topic",
            paramLabel = "NAME",
            description = "A topic, 'PREFIX*', or '*' for all. Can be repeated.")
    private List<String> topics = new ArrayList<>();

    @Option(names = "--group", paramLabel = "NAME", description = "A consumer group, 'PREFIX*', or '*' for all.")
    private List<String> groups = new ArrayList<>();

    @Option(
            names = "--transactional-id",
            paramLabel = "NAME",
            description = "A transactional id, 'PREFIX*', or '*' for all.")
    private List<String> transactionalIds = new ArrayList<>();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token of Apache Kafka.")
    private List<String> tokens = new ArrayList<>();

    @Option(
            names = "--user-principal",
            paramLabel = "NAME",
            description = "An owner of delegation tokens of Apache Kafka.")
    private List<String> users = new ArrayList<>();

    @Option(names = "--cluster", description = "The cluster.")
    private boolean cluster;

    @Option(
            names = "--resource-pattern-type",
            paramLabel = "TYPE",
            description =
                    "literal or prefixed; to list and remove, also any or match. Names are then taken as they are.")
    private @Nullable PatternType patternType;

    /**
     * Returns the named resources.
     *
     * @param expandsStar whether a star at the end of a name makes it a prefix, which Kafka's tool does not do
     */
    List<ResourcePatternFilter> patterns(boolean expandsStar, boolean needsCluster) {
        if (patternType == PatternType.UNKNOWN) {
            throw CommandFailure.usage("--resource-pattern-type is unknown", "use literal, prefixed, any or match");
        }
        List<ResourcePatternFilter> patterns = new ArrayList<>();
        topics.forEach(name -> patterns.add(pattern(ResourceType.TOPIC, name, expandsStar)));
        groups.forEach(name -> patterns.add(pattern(ResourceType.GROUP, name, expandsStar)));
        transactionalIds.forEach(name -> patterns.add(pattern(ResourceType.TRANSACTIONAL_ID, name, expandsStar)));
        tokens.forEach(name -> patterns.add(pattern(ResourceType.DELEGATION_TOKEN, name, expandsStar)));
        users.forEach(name -> patterns.add(pattern(ResourceType.USER, name, expandsStar)));
        if (cluster || needsCluster) {
            patterns.add(new ResourcePatternFilter(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        }
        return patterns;
    }

    private ResourcePatternFilter pattern(ResourceType type, String name, boolean expandsStar) {
        if (name.isEmpty()) {
            throw CommandFailure.usage("the name of a resource is empty", "use '*' for all");
        }
        int star = name.indexOf('*');
        if (patternType != null || star < 0 || name.length() == 1) {
            return new ResourcePatternFilter(type, name, Objects.requireNonNullElse(patternType, PatternType.LITERAL));
        }
        if (!expandsStar || star < name.length() - 1) {
            throw CommandFailure.usage(
                    "the star in '" + name + "' would not be a wildcard",
                    "use 'PREFIX*' with --allow or --deny, or set --resource-pattern-type");
        }
        return new ResourcePatternFilter(type, name.substring(0, star), PatternType.PREFIXED);
    }
}
