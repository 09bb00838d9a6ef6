package io.splashdam.app.backup;

import io.splashdam.broker.backup.remote.BackupSessions;
import io.splashdam.broker.backup.remote.Brokers;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;

/** Sends the requests of a backup in a tagged field of DescribeLogDirs. */
final class NetworkBrokers implements Brokers, AutoCloseable {
    private static final short VERSION = 3;

    private final String bootstrap;
    private final Admin admin;
    private final BrokerRequests requests;
    private Map<Integer, Node> nodes = Map.of();

    NetworkBrokers(ConnectOptions connect, TimeoutOption timeout) {
        bootstrap = connect.bootstrap();
        admin = connect.admin(timeout.ms(), timeout.requestMs());
        requests = new BrokerRequests(connect, timeout.ms());
    }

    @Override
    public Set<Integer> online() {
        nodes = KafkaFailures.await(admin.describeCluster().nodes(), "listing the brokers", bootstrap).stream()
                .collect(Collectors.toMap(Node::id, node -> node));
        return nodes.keySet();
    }

    @Override
    public byte[] call(int broker, byte[] content) throws RetriableException {
        var request = new DescribeLogDirsRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(BackupSessions.TAG, content));
        DescribeLogDirsResponse response;
        try {
            response = (DescribeLogDirsResponse) requests.send(
                    Objects.requireNonNull(nodes.get(broker)), new DescribeLogDirsRequest(request, VERSION));
        } catch (IOException e) {
            throw new RetriableException("broker " + broker + ": " + e.getMessage());
        }
        Errors error = Errors.forCode(response.data().errorCode());
        if (error == Errors.CLUSTER_AUTHORIZATION_FAILED) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "a backup requires ALTER on the cluster",
                    "select an administrator with --command-config");
        }
        byte[] result = response.data().unknownTaggedFields().stream()
                .filter(field -> field.tag() == BackupSessions.TAG)
                .findFirst()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.FAILED,
                        "broker " + broker + " does not support backups",
                        "all brokers must run Splashdam"))
                .data();
        if (error == Errors.NONE) {
            return result;
        }
        String failure = "broker " + broker + ": " + new String(result, StandardCharsets.UTF_8);
        if (error == Errors.KAFKA_STORAGE_ERROR) {
            throw new RetriableException(failure);
        }
        throw new CommandFailure(ExitCode.FAILED, "cannot back up " + failure, "");
    }

    @Override
    public void close() {
        requests.close();
        admin.close(Duration.ZERO);
    }
}
