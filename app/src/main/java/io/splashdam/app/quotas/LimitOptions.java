package io.splashdam.app.quotas;

import io.splashdam.broker.config.SettingCatalog;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with the values of quotas. */
final class LimitOptions {
    @Option(names = "--produce", paramLabel = "SIZE", description = "Bytes written per second, such as 10mb.")
    private @Nullable String produce;

    @Option(names = "--consume", paramLabel = "SIZE", description = "Bytes read per second.")
    private @Nullable String consume;

    @Option(names = "--request-percent", paramLabel = "N", description = "Time for requests, in percent of one thread.")
    private @Nullable String requestPercent;

    @Option(names = "--mutations", paramLabel = "N", description = "Partitions created or deleted per second.")
    private @Nullable String mutations;

    @Option(names = "--connections", paramLabel = "N", description = "New connections per second; requires an address.")
    private @Nullable String connections;

    List<Op> changes(boolean isAddress) {
        List<Op> changes = new ArrayList<>();
        for (QuotaType type : QuotaType.values()) {
            String text = switch (type) {
                case PRODUCE -> produce;
                case FETCH -> consume;
                case REQUEST -> requestPercent;
                case MUTATION -> mutations;
                case CONNECTION -> connections;
            };
            if (text == null) {
                continue;
            }
            if (isAddress != (type == QuotaType.CONNECTION)) {
                throw CommandFailure.usage(
                        type.key() + " does not apply here",
                        "use --connections with --ip, and the other limits with --user or --client");
            }
            changes.add(new Op(type.key(), text.equals("none") ? null : parse(type, text)));
        }
        return changes;
    }

    private static double parse(QuotaType type, String text) {
        boolean isSize = type == QuotaType.PRODUCE || type == QuotaType.FETCH;
        double value = isSize
                ? Objects.requireNonNullElse(SettingCatalog.bytesOf(text), 0L)
                : text.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(text) : 0;
        if (!type.isValid(value)) {
            throw CommandFailure.usage(
                    "'" + text + "' is not a valid " + type.key(),
                    "use a positive " + (isSize ? "size such as 10mb" : "number such as 10") + ", or none");
        }
        return value;
    }
}
