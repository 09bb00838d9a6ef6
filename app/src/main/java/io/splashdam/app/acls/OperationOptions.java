package io.splashdam.app.acls;

import static org.apache.kafka.common.acl.AclOperation.ALL;
import static org.apache.kafka.common.acl.AclOperation.ALTER;
import static org.apache.kafka.common.acl.AclOperation.ALTER_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.CLUSTER_ACTION;
import static org.apache.kafka.common.acl.AclOperation.CREATE;
import static org.apache.kafka.common.acl.AclOperation.CREATE_TOKENS;
import static org.apache.kafka.common.acl.AclOperation.DELETE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_CONFIGS;
import static org.apache.kafka.common.acl.AclOperation.DESCRIBE_TOKENS;
import static org.apache.kafka.common.acl.AclOperation.IDEMPOTENT_WRITE;
import static org.apache.kafka.common.acl.AclOperation.READ;
import static org.apache.kafka.common.acl.AclOperation.TWO_PHASE_COMMIT;
import static org.apache.kafka.common.acl.AclOperation.WRITE;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that name operations and roles. */
final class OperationOptions {
    @Option(names = "--read", description = "Read topics, and join groups.")
    private boolean read;

    @Option(names = "--write", description = "Write to topics, and use transactional ids.")
    private boolean write;

    @Option(names = "--create", description = "Create topics.")
    private boolean create;

    @Option(names = "--describe", description = "See that a resource exists; --read and --write include this.")
    private boolean describe;

    @Option(names = "--all", description = "All operations.")
    private boolean all;

    @Option(
            names = "--operation",
            split = ",",
            paramLabel = "NAME",
            description =
                    "Read, Write, Create, Delete, Alter, Describe, DescribeConfigs, AlterConfigs, ClusterAction, IdempotentWrite or All.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--producer",
            description = "Write, Describe and Create on topics; Write and Describe on transactional ids.")
    private boolean producer;

    @Option(names = "--consumer", description = "Read and Describe on topics; Read on groups.")
    private boolean consumer;

    @Option(names = "--idempotent", description = "With --producer: IdempotentWrite on the cluster.")
    private boolean idempotent;

    boolean isEmpty() {
        return named().isEmpty() && !producer && !consumer && !idempotent;
    }

    boolean needsCluster() {
        return idempotent;
    }

    /** Fails unless each operation applies to one of the resources, and each resource gets an operation. */
    void check(Set<ResourceType> types) {
        if (((producer || consumer) && !types.contains(ResourceType.TOPIC))
                || (consumer && !types.contains(ResourceType.GROUP))
                || (idempotent && !producer)) {
            throw CommandFailure.usage(
                    "a role is incomplete",
                    "--producer needs --topic, --consumer needs --topic and --group, and --idempotent needs --producer");
        }
        Set<AclOperation> unused = named();
        for (ResourceType type : types) {
            if (on(type).isEmpty()) {
                throw CommandFailure.usage(
                        "none of the operations applies to " + type, "use one of " + supported(type));
            }
            unused.removeAll(supported(type));
        }
        if (!unused.isEmpty()) {
            throw CommandFailure.usage(unused + " does not apply to " + types, "remove it, or add a resource");
        }
    }

    /** Returns the operations that apply to a type of resource. Without any option it is ALL, as in Kafka's tool. */
    Set<AclOperation> on(ResourceType type) {
        Set<AclOperation> operations = isEmpty() ? EnumSet.of(ALL) : named();
        if (producer && (type == ResourceType.TOPIC || type == ResourceType.TRANSACTIONAL_ID)) {
            operations.addAll(Set.of(WRITE, DESCRIBE, CREATE));
        }
        if (consumer) {
            operations.addAll(type == ResourceType.TOPIC ? Set.of(READ, DESCRIBE) : Set.of(READ));
        }
        if (idempotent) {
            operations.add(IDEMPOTENT_WRITE);
        }
        operations.retainAll(supported(type));
        return operations;
    }

    private Set<AclOperation> named() {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        names.forEach(name -> operations.add(parse(name)));
        Map.of(READ, read, WRITE, write, CREATE, create, DESCRIBE, describe, ALL, all)
                .forEach((operation, isGiven) -> {
                    if (isGiven) {
                        operations.add(operation);
                    }
                });
        return operations;
    }

    private static AclOperation parse(String name) {
        for (AclOperation each : AclOperation.values()) {
            if (each.code() >= ALL.code()
                    && each.name().replace("_", "").equalsIgnoreCase(name.replaceAll("[-_ ]", ""))) {
                return each;
            }
        }
        throw CommandFailure.usage(
                "--operation " + name + " is unknown", "`splashdam acls --help` lists the operations");
    }

    private static Set<AclOperation> supported(ResourceType type) {
        return switch (type) {
            case TOPIC ->
                EnumSet.of(ALL, READ, WRITE, CREATE, DELETE, ALTER, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case GROUP -> EnumSet.of(ALL, READ, DELETE, DESCRIBE, DESCRIBE_CONFIGS, ALTER_CONFIGS);
            case CLUSTER ->
                EnumSet.of(
                        ALL,
                        CREATE,
                        ALTER,
                        DESCRIBE,
                        CLUSTER_ACTION,
                        DESCRIBE_CONFIGS,
                        ALTER_CONFIGS,
                        IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> EnumSet.of(ALL, WRITE, DESCRIBE, TWO_PHASE_COMMIT);
            case USER -> EnumSet.of(ALL, CREATE_TOKENS, DESCRIBE_TOKENS);
            default -> EnumSet.of(ALL, DESCRIBE);
        };
    }
}
