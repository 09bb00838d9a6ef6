package io.splashdam.console.http;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;

/** Names what a user needs in order to see something. */
public record Permission(AclOperation operation, ResourceType type, String name) {
    /** Shows nodes, and figures of the whole cluster. */
    public static final Permission CLUSTER =
            new Permission(AclOperation.DESCRIBE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);

    /** Shows a topic without its records. */
    public static Permission ofTopic(String topic) {
        return new Permission(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Shows a consumer group. */
    public static Permission ofGroup(String group) {
        return new Permission(AclOperation.DESCRIBE, ResourceType.GROUP, group);
    }

    /** Shows an application or a pipeline. It requires READ, because errors and stores contain data. */
    public static Permission ofApplication(String id) {
        return new Permission(AclOperation.READ, ResourceType.GROUP, id);
    }
}
