package io.splashdam.server.api.request;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;

/**
 * The operations that a client may perform, as bit fields of the codes of Kafka's {@code AclOperation}. They only contain
 * the operations that apply to the type of the resource (KIP-430).
 */
public final class AuthorizedOperations {
    private static final int READ = AclOperation.READ.bit();
    private static final int WRITE = AclOperation.WRITE.bit();
    private static final int CREATE = AclOperation.CREATE.bit();
    private static final int DELETE = AclOperation.DELETE.bit();
    private static final int ALTER = AclOperation.ALTER.bit();
    private static final int DESCRIBE = AclOperation.DESCRIBE.bit();
    private static final int CLUSTER_ACTION = AclOperation.CLUSTER_ACTION.bit();
    private static final int DESCRIBE_CONFIGS = AclOperation.DESCRIBE_CONFIGS.bit();
    private static final int ALTER_CONFIGS = AclOperation.ALTER_CONFIGS.bit();
    private static final int IDEMPOTENT_WRITE = AclOperation.IDEMPOTENT_WRITE.bit();

    private static final int TOPIC =
            READ | WRITE | CREATE | DELETE | ALTER | DESCRIBE | DESCRIBE_CONFIGS | ALTER_CONFIGS;
    private static final int GROUP = READ | DELETE | DESCRIBE | DESCRIBE_CONFIGS | ALTER_CONFIGS;
    private static final int CLUSTER =
            CREATE | ALTER | DESCRIBE | CLUSTER_ACTION | DESCRIBE_CONFIGS | ALTER_CONFIGS | IDEMPOTENT_WRITE;

    private AuthorizedOperations() {}

    public static int ofTopic(Permissions permissions, String name) {
        return TOPIC & permissions.operations(ResourceType.TOPIC, name);
    }

    public static int ofGroup(Permissions permissions, String id) {
        return GROUP & permissions.operations(ResourceType.GROUP, id);
    }

    /** Returns no operations unless the client may describe the cluster. */
    public static int ofCluster(Permissions permissions) {
        int operations = CLUSTER & permissions.operations(ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
        return (operations & DESCRIBE) == 0 ? 0 : operations;
    }
}
