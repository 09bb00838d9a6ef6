package io.splashdam.app.acls;

import io.splashdam.broker.access.AddressRange;
import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import picocli.CommandLine.Option;

/** The options that name users and their hosts. */
final class PrincipalOptions {
    @Option(
            names = "--allow",
            paramLabel = "USER",
            description = "Allow the operations for this user, or '*' for all users.")
    private List<String> allowedUsers = new ArrayList<>();

    @Option(
            names = "--deny",
            paramLabel = "USER",
            description = "Deny the operations, even if another ACL allows them.")
    private List<String> deniedUsers = new ArrayList<>();

    @Option(names = "--allow-principal", paramLabel = "User:NAME", description = "Kafka's form of --allow.")
    private List<String> allowed = new ArrayList<>();

    @Option(names = "--deny-principal", paramLabel = "User:NAME", description = "Kafka's form of --deny.")
    private List<String> denied = new ArrayList<>();

    @Option(
            names = "--allow-host",
            paramLabel = "IP",
            description = "Allow only from this address or range (default: all).")
    private List<String> allowedHosts = new ArrayList<>();

    @Option(
            names = "--deny-host",
            paramLabel = "IP",
            description = "Deny only from this address or range (default: all).")
    private List<String> deniedHosts = new ArrayList<>();

    static String principalOf(String user) {
        if (user.isBlank()) {
            throw CommandFailure.usage("a user name is empty", "use '*' for all users");
        }
        return user.startsWith("User:") ? user : "User:" + user;
    }

    boolean hasShortForm() {
        return !allowedUsers.isEmpty() || !deniedUsers.isEmpty();
    }

    boolean hasKafkasForm() {
        return !allowed.isEmpty() || !denied.isEmpty();
    }

    void check(boolean isAdding) {
        if ((!allowedHosts.isEmpty() && principals(allowedUsers, allowed).isEmpty())
                || (!deniedHosts.isEmpty() && principals(deniedUsers, denied).isEmpty())) {
            throw CommandFailure.usage(
                    "a host has no user", "--allow-host needs --allow, and --deny-host needs --deny");
        }
        for (String host :
                Stream.concat(allowedHosts.stream(), deniedHosts.stream()).toList()) {
            if (isAdding && !host.equals("*") && AddressRange.parse(host) == null) {
                throw CommandFailure.usage(
                        "the host '" + host + "' would never match",
                        "use an IP address, or a range such as 10.0.0.0/8");
            }
        }
    }

    List<AccessControlEntryFilter> entries(AclOperation operation) {
        List<AccessControlEntryFilter> entries =
                entries(principals(allowedUsers, allowed), allowedHosts, operation, AclPermissionType.ALLOW);
        entries.addAll(entries(principals(deniedUsers, denied), deniedHosts, operation, AclPermissionType.DENY));
        return entries;
    }

    private static List<String> principals(List<String> users, List<String> principals) {
        for (String principal : principals) {
            if (!principal.contains(":")) {
                throw CommandFailure.usage("the principal '" + principal + "' has no type", "use User:" + principal);
            }
        }
        return Stream.concat(users.stream().map(PrincipalOptions::principalOf), principals.stream())
                .toList();
    }

    private static List<AccessControlEntryFilter> entries(
            List<String> principals, List<String> hosts, AclOperation operation, AclPermissionType permission) {
        List<AccessControlEntryFilter> entries = new ArrayList<>();
        for (String principal : principals) {
            for (String host : hosts.isEmpty() ? List.of("*") : hosts) {
                entries.add(new AccessControlEntryFilter(principal, host, operation, permission));
            }
        }
        return entries;
    }
}
