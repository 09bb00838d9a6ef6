package io.splashdam.app.acls;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam acls}, with short options and with those of Kafka's {@code kafka-acls}. */
@Command(
        name = "acls",
        description = "List, add and remove the permissions of users.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam acls --allow alice --read --topic 'orders*' --group 'billing*'",
            "  splashdam acls --deny alice --read --topic orders-secret",
            "  splashdam acls --list --user alice",
            "  splashdam acls --remove --allow alice --read --topic 'orders*'",
            "  splashdam acls --remove --user alice --force",
            "  splashdam acls --add --allow-principal User:bob --producer --topic orders"
        })
public final class AclsCommand implements Callable<Integer> {
    private static final String TOPIC_CHARACTERS = "[A-Za-z0-9._-]+";

    private final Terminal terminal;

    @Option(names = "--list", description = "List ACLs (default).")
    private boolean list;

    @Option(names = "--add", description = "Add ACLs (default with --allow or --deny).")
    private boolean add;

    @Option(names = "--remove", description = "Remove ACLs.")
    private boolean remove;

    @Option(names = "--force", description = "Confirm that all ACLs of a resource or user are removed.")
    private boolean force;

    @Option(
            names = {"--user", "--principal"},
            paramLabel = "USER",
            description = "List or remove only the ACLs of this user.")
    private List<String> users = new ArrayList<>();

    @Mixin
    private PrincipalOptions principals = new PrincipalOptions();

    @Mixin
    private OperationOptions operations = new OperationOptions();

    @Mixin
    private ResourceOptions resources = new ResourceOptions();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    record Row(
            String principal,
            String resourceType,
            String name,
            String patternType,
            String permission,
            String operation,
            String host) {
        static Row of(AclBinding acl) {
            return new Row(
                    acl.entry().principal(),
                    acl.pattern().resourceType().name(),
                    acl.pattern().name(),
                    acl.pattern().patternType().name(),
                    acl.entry().permissionType().name(),
                    acl.entry().operation().name(),
                    acl.entry().host());
        }
    }

    /** Creates the command. */
    public AclsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if ((add && remove) || (list && (add || remove))) {
            throw CommandFailure.usage("more than one action", "use one of --list, --add and --remove");
        }
        boolean isExact = principals.hasShortForm() || principals.hasKafkasForm();
        boolean isAdding = add || (isExact && !remove && !list);
        principals.check(isAdding);
        if (!isExact && (isAdding || !operations.isEmpty())) {
            throw CommandFailure.usage("no user is allowed or denied", "add --allow USER or --deny USER");
        }
        List<ResourcePatternFilter> patterns =
                resources.patterns(!principals.hasKafkasForm(), operations.needsCluster());
        List<AclBindingFilter> filters = isExact ? exactFilters(patterns) : wideFilters(patterns);
        List<AclBinding> created =
                isAdding ? filters.stream().map(AclsCommand::toAcl).toList() : List.of();
        try (Admin admin = connect.admin(timeout.ms())) {
            if (isAdding) {
                KafkaFailures.await(admin.createAcls(created).all(), "adding ACLs", connect.bootstrap());
                print("added", created);
            } else if (remove) {
                remove(admin, filters);
            } else {
                Set<AclBinding> found = new HashSet<>();
                filters.forEach(filter -> found.addAll(
                        KafkaFailures.await(admin.describeAcls(filter).values(), "listing ACLs", connect.bootstrap())));
                print("acls", found);
            }
        }
        return ExitCode.OK.number();
    }

    private List<AclBindingFilter> exactFilters(List<ResourcePatternFilter> patterns) {
        if (!users.isEmpty()) {
            throw CommandFailure.usage("--user cannot be combined with --allow or --deny", "remove one of them");
        }
        if (patterns.isEmpty()) {
            throw CommandFailure.usage("no resource is named", "add --topic, --group, --transactional-id or --cluster");
        }
        if (operations.isEmpty() && principals.hasShortForm()) {
            throw CommandFailure.usage("no operation is named", "add --read, --write, --all or --operation");
        }
        operations.check(
                patterns.stream().map(ResourcePatternFilter::resourceType).collect(Collectors.toSet()));
        List<AclBindingFilter> filters = new ArrayList<>();
        for (ResourcePatternFilter pattern : patterns) {
            for (AclOperation operation : operations.on(pattern.resourceType())) {
                principals.entries(operation).forEach(entry -> filters.add(new AclBindingFilter(pattern, entry)));
            }
        }
        return filters;
    }

    private List<AclBindingFilter> wideFilters(List<ResourcePatternFilter> patterns) {
        if (remove && patterns.isEmpty() && users.isEmpty()) {
            throw CommandFailure.usage("--remove selects nothing", "add a resource or --user");
        }
        if (remove && !force) {
            throw CommandFailure.usage(
                    "this would remove all ACLs of these resources or users",
                    "check them with --list, and add --force");
        }
        List<AclBindingFilter> filters = new ArrayList<>();
        for (ResourcePatternFilter pattern : patterns.isEmpty() ? List.of(ResourcePatternFilter.ANY) : patterns) {
            if (users.isEmpty()) {
                filters.add(new AclBindingFilter(pattern, AccessControlEntryFilter.ANY));
            }
            for (String user : users) {
                filters.add(new AclBindingFilter(
                        pattern,
                        new AccessControlEntryFilter(
                                PrincipalOptions.principalOf(user), null, AclOperation.ANY, AclPermissionType.ANY)));
            }
        }
        return filters;
    }

    private static AclBinding toAcl(AclBindingFilter filter) {
        ResourcePatternFilter pattern = filter.patternFilter();
        AccessControlEntryFilter entry = filter.entryFilter();
        if (!pattern.patternType().isSpecific()) {
            throw CommandFailure.usage(
                    "this --resource-pattern-type only selects ACLs", "add them as literal or prefixed");
        }
        if (pattern.resourceType() == ResourceType.TOPIC
                && !pattern.name().matches(TOPIC_CHARACTERS)
                && !(pattern.name().equals("*") && pattern.patternType() == PatternType.LITERAL)) {
            throw CommandFailure.usage(
                    "--topic '" + pattern.name() + "' would never match, because no topic can have this name",
                    "use one name or 'PREFIX*', and repeat --topic for more");
        }
        return new AclBinding(
                new ResourcePattern(pattern.resourceType(), pattern.name(), pattern.patternType()),
                new AccessControlEntry(entry.principal(), entry.host(), entry.operation(), entry.permissionType()));
    }

    private void remove(Admin admin, List<AclBindingFilter> filters) {
        Collection<AclBinding> removed =
                KafkaFailures.await(admin.deleteAcls(filters).all(), "removing ACLs", connect.bootstrap());
        if (removed.isEmpty() && !force) {
            throw CommandFailure.notFound(
                    "no ACL matches, so nothing was removed", "`splashdam acls --list` shows all ACLs");
        }
        print("removed", removed);
    }

    private void print(String title, Collection<AclBinding> acls) {
        List<Row> rows = acls.stream()
                .map(Row::of)
                .distinct()
                .sorted(Comparator.comparing(Row::toString))
                .toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of(title, rows)));
            return;
        }
        if (!title.equals("acls")) {
            terminal.out().println(title + ":");
        }
        var table = new Table("PRINCIPAL", "PERMISSION", "OPERATION", "TYPE", "NAME", "PATTERN", "HOST");
        rows.forEach(row -> table.row(
                row.principal(),
                row.permission(),
                row.operation(),
                row.resourceType(),
                row.name(),
                row.patternType(),
                row.host()));
        table.print(terminal.out());
    }
}
