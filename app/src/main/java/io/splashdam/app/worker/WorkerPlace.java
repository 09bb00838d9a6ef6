package io.splashdam.app.worker;

import io.splashdam.broker.Broker;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.config.security.SecurityDirectory;
import io.splashdam.pipeline.internal.plugin.PluginWorker;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.PropertiesFile;
import io.splashdam.streams.engine.kafka.ClusterUsers;
import io.splashdam.streams.engine.plan.StartFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Describes the cluster of a worker.
 *
 * @param client the settings with which Kafka's clients reach it
 * @param name belongs to no other living worker, and if possible to the predecessor of this one
 * @param administrators who may use the REST API
 * @param hostNames the names of the broker in this process
 * @param registry the settings for the schema registry of the broker in this process, if it has one
 */
public record WorkerPlace(
        String bootstrap,
        Map<String, ?> client,
        String name,
        HttpUsers administrators,
        List<String> hostNames,
        Map<String, String> registry) {
    /**
     * Describes the broker of this process. The worker logs in as the node, or as the administrator of a single broker.
     *
     * @param data null if the broker is in memory
     * @param address returns a listener of a single broker
     */
    public static WorkerPlace inBroker(Broker broker, @Nullable Path data, Supplier<String> address) {
        HttpUsers administrators = broker.httpUsers(
                user -> user.authorize(AclOperation.ALTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME));
        String name = "node-" + broker.image().nodeId();
        List<String> hostNames = HttpGuard.of(broker.config()).hostNames();
        if (broker.controlPlane() != null) {
            return new WorkerPlace(
                    broker.client().bootstrapServers(),
                    broker.client().clientSettings(),
                    name,
                    administrators,
                    hostNames,
                    broker.schemaRegistrySettings());
        }
        Path login = data == null ? null : data.resolve(SecurityDirectory.NAME).resolve("client.properties");
        return new WorkerPlace(
                address.get(),
                login != null && Files.exists(login) ? PropertiesFile.read(login, "") : Map.of(),
                name,
                administrators,
                hostNames,
                broker.schemaRegistrySettings());
    }

    /** Describes a cluster in other processes, which checks the logins of the REST API. */
    public static WorkerPlace at(String bootstrap, Map<String, ?> client, WorkerSettings settings) {
        Map<String, Object> login = new HashMap<>(settings.security(client));
        login.put("bootstrap.servers", bootstrap);
        try {
            return new WorkerPlace(
                    bootstrap,
                    client,
                    settings.nameByAddress(),
                    settings.requiresLogin() ? ClusterUsers.administrators(login) : HttpUsers.EVERYONE,
                    List.of(),
                    Map.of());
        } catch (StartFailure e) {
            throw CommandFailure.usage(
                    "the passwords of the REST API cannot be checked, because the worker uses neither PLAIN nor SCRAM",
                    "set " + PluginWorker.LOGIN_REQUIRED
                            + "=false for the worker, and protect the port in another way");
        }
    }
}
