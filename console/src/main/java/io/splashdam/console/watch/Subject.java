package io.splashdam.console.watch;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.console.http.Permission;
import io.splashdam.console.snapshot.ConnectorState;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * Names what a finding or a change is about.
 *
 * @param link its screen, such as {@code groups/billing}
 * @param permission what a user needs to see the finding or change
 */
public record Subject(String name, String link, @JsonIgnore Permission permission) {
    public static Subject ofTopic(String topic) {
        return new Subject(topic, "topics/" + topic, Permission.ofTopic(topic));
    }

    public static Subject ofGroup(String group) {
        return new Subject(group, "groups/" + encode(group), Permission.ofGroup(group));
    }

    public static Subject ofApplication(String id) {
        return new Subject(id, "streams/" + encode(id), Permission.ofApplication(id));
    }

    public static Subject ofConnector(ConnectorState connector) {
        ConnectorReport report = connector.report();
        return new Subject(
                report.name(), "connectors?id=" + encode(connector.id()), Permission.ofApplication(report.pipeline()));
    }

    public static Subject ofNode(int id) {
        return new Subject("node " + id, "nodes", Permission.CLUSTER);
    }

    /** Encodes a name for a link. */
    public static String encode(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
