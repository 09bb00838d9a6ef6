package io.splashdam.app.quotas;

import io.splashdam.broker.quota.QuotaType;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam quotas}. The options for entities are those of Kafka's {@code kafka-configs}. */
@Command(
        name = "quotas",
        description =
                "List and set the limits of users, client ids and addresses. They apply per broker; 'none' removes one.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam quotas --user alice --produce 10mb",
            "  splashdam quotas --user-defaults --consume 50mb --mutations 5",
            "  splashdam quotas --user alice --produce none",
            "  splashdam quotas --ip-defaults --connections 20",
            "  splashdam quotas --list"
        })
public final class QuotasCommand implements Callable<Integer> {
    private static final String DEFAULT = "<default>";

    private final Terminal terminal;

    @Option(
            names = {"--list", "--describe"},
            description = "List quotas (default without a limit).")
    private boolean list;

    @Option(names = "--remove", description = "Remove all quotas of the entity.")
    private boolean remove;

    @Option(names = "--user", paramLabel = "NAME", description = "All clients of this user together.")
    private @Nullable String user;

    @Option(
            names = {"--client", "--client-id"},
            paramLabel = "ID",
            description = "All clients with this client.id together.")
    private @Nullable String client;

    @Option(names = "--ip", paramLabel = "ADDRESS", description = "All clients at this IP address together.")
    private @Nullable String ip;

    @Option(names = "--user-defaults", description = "Each user without such a quota.")
    private boolean userDefaults;

    @Option(names = "--client-defaults", description = "Each client id without such a quota.")
    private boolean clientDefaults;

    @Option(names = "--ip-defaults", description = "Each address without such a quota.")
    private boolean ipDefaults;

    @Mixin
    private LimitOptions limits = new LimitOptions();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** The value is null if the quota was removed. */
    record Row(
            Map<String, String> entity,
            String quota,
            @Nullable BigDecimal value) {
        static Row of(ClientQuotaEntity entity, String quota, @Nullable Double value) {
            Map<String, String> names = new TreeMap<>(entity.entries());
            names.replaceAll((type, name) -> Objects.requireNonNullElse(name, DEFAULT));
            return new Row(
                    names,
                    quota,
                    value == null
                            ? null
                            : new BigDecimal(BigDecimal.valueOf(value)
                                    .stripTrailingZeros()
                                    .toPlainString()));
        }

        String name(String type) {
            return entity.getOrDefault(type, "");
        }
    }

    /** Creates the command. */
    public QuotasCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        ClientQuotaEntity entity = entity();
        List<ClientQuotaAlteration.Op> changes = changes(entity);
        List<Row> rows = new ArrayList<>();
        try (Admin admin = connect.admin(timeout.ms())) {
            if (changes.isEmpty()) {
                var all = KafkaFailures.await(
                        admin.describeClientQuotas(ClientQuotaFilter.all()).entities(),
                        "listing quotas",
                        connect.bootstrap());
                all.forEach((found, values) -> {
                    if (found.entries().entrySet().containsAll(entity.entries().entrySet())) {
                        values.forEach((key, value) -> rows.add(Row.of(found, key, value)));
                    }
                });
            } else {
                KafkaFailures.await(
                        admin.alterClientQuotas(List.of(new ClientQuotaAlteration(entity, changes)))
                                .all(),
                        "changing quotas",
                        connect.bootstrap());
                changes.forEach(change -> rows.add(Row.of(entity, change.key(), change.value())));
            }
        }
        print(rows);
        return ExitCode.OK.number();
    }

    private ClientQuotaEntity entity() {
        Map<String, @Nullable String> parts = new HashMap<>();
        // Quotas use the name without the type, so one for User:alice would never apply.
        add(parts, ClientQuotaEntity.USER, user == null ? null : user.replaceFirst("^User:", ""), userDefaults);
        add(parts, ClientQuotaEntity.CLIENT_ID, client, clientDefaults);
        add(parts, ClientQuotaEntity.IP, ip, ipDefaults);
        if (parts.containsKey(ClientQuotaEntity.IP) && parts.size() > 1) {
            throw CommandFailure.usage("an address cannot be combined with a user or client", "remove one of them");
        }
        return new ClientQuotaEntity(parts);
    }

    private static void add(
            Map<String, @Nullable String> parts, String type, @Nullable String name, boolean isDefault) {
        if (name != null && (isDefault || name.isEmpty() || name.equals("*"))) {
            throw CommandFailure.usage(
                    "--" + type + " '" + name + "' is not valid here",
                    "use either one name or --" + type.replace("-id", "") + "-defaults");
        }
        if (name != null || isDefault) {
            parts.put(type, name);
        }
    }

    private List<ClientQuotaAlteration.Op> changes(ClientQuotaEntity entity) {
        boolean isAddress = entity.entries().containsKey(ClientQuotaEntity.IP);
        List<ClientQuotaAlteration.Op> changes = limits.changes(isAddress);
        if ((list && remove) || ((list || remove) && !changes.isEmpty())) {
            throw CommandFailure.usage("more than one action", "use either --list, --remove or limits");
        }
        for (QuotaType type : QuotaType.values()) {
            if (remove && isAddress == (type == QuotaType.CONNECTION)) {
                changes.add(new ClientQuotaAlteration.Op(type.key(), null));
            }
        }
        if (!changes.isEmpty() && entity.entries().isEmpty()) {
            throw CommandFailure.usage("no entity is named", "add --user, --client, --ip or --user-defaults");
        }
        return changes;
    }

    private void print(List<Row> rows) {
        rows.sort(Comparator.comparing(Row::toString));
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("quotas", rows)));
            return;
        }
        var table = new Table("USER", "CLIENT-ID", "IP", "QUOTA", "VALUE");
        rows.forEach(row -> table.row(
                row.name(ClientQuotaEntity.USER),
                row.name(ClientQuotaEntity.CLIENT_ID),
                row.name(ClientQuotaEntity.IP),
                row.quota(),
                Objects.toString(row.value(), "none")));
        table.print(terminal.out());
    }
}
