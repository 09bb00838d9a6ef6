package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.IpLiteral;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import io.splashdam.broker.config.setting.Unit;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the settings of quotas and of the limits on new connections. The quotas themselves are part of the metadata.
 *
 * @param windows {@code quota.window.num}
 * @param windowMs {@code quota.window.size.seconds} in milliseconds
 * @param mutationBurstSeconds the product of {@code controller.quota.window.num} and {@code controller.quota.window.size.seconds}
 * @param connectionsPerSecond {@code max.connection.creation.rate}
 * @param connectionsByIp {@code max.connections.per.ip.overrides}
 */
public record QuotaConfig(
        int windows,
        long windowMs,
        long mutationBurstSeconds,
        int connectionsPerSecond,
        Map<InetAddress, Integer> connectionsByIp) {
    private static final Setting WINDOWS = Setting.int32(
            "quota.window.num",
            Unit.NONE,
            "11",
            2,
            1000,
            "The number of windows over which the rates of clients are measured.");
    private static final Setting WINDOW_SECONDS =
            Setting.int32("quota.window.size.seconds", Unit.NONE, "1", 1, 3600, "The length of each of these windows.");
    private static final Setting MUTATION_WINDOWS = Setting.int32(
            "controller.quota.window.num",
            Unit.NONE,
            "11",
            1,
            Integer.MAX_VALUE,
            "The number of windows for which a client can save up its controller_mutation_rate.");
    private static final Setting MUTATION_WINDOW_SECONDS = Setting.int32(
            "controller.quota.window.size.seconds",
            Unit.NONE,
            "1",
            1,
            Integer.MAX_VALUE,
            "The length of each window of controller_mutation_rate.");
    static final Setting CONNECTION_RATE = Setting.int32(
            "max.connection.creation.rate",
            Unit.NONE,
            "2147483647",
            1,
            Integer.MAX_VALUE,
            "The maximum number of new connections per second. Further connections are closed immediately (Kafka: delayed).");
    static final Setting OVERRIDES = Setting.choice(
            "max.connections.per.ip.overrides",
            "",
            List.of(),
            "Replaces max.connections.per.ip for some IP addresses, such as 10.0.0.1:200,10.0.0.2:0.");
    static final List<Setting> SETTINGS =
            List.of(WINDOWS, WINDOW_SECONDS, MUTATION_WINDOWS, MUTATION_WINDOW_SECONDS, CONNECTION_RATE, OVERRIDES);

    static QuotaConfig of(Settings settings) {
        return new QuotaConfig(
                settings.int32(WINDOWS),
                settings.int32(WINDOW_SECONDS) * 1000L,
                (long) settings.int32(MUTATION_WINDOWS) * settings.int32(MUTATION_WINDOW_SECONDS),
                settings.int32(CONNECTION_RATE),
                overrides(settings.required(OVERRIDES)));
    }

    private static Map<InetAddress, Integer> overrides(String text) {
        Map<InetAddress, Integer> limits = new HashMap<>();
        for (String each : Settings.elements(text)) {
            int colon = each.lastIndexOf(':');
            InetAddress address =
                    IpLiteral.parse(each.substring(0, Math.max(0, colon)).replaceAll("[\\[\\] ]", ""));
            String count = each.substring(colon + 1).strip();
            if (address == null || !count.matches("\\d{1,10}")) {
                throw new ConfigException(
                        OVERRIDES.name(), text, "expected IP addresses with counts, such as 10.0.0.1:200,10.0.0.2:0");
            }
            limits.put(address, (int) Math.min(Integer.MAX_VALUE, Long.parseLong(count)));
        }
        return Map.copyOf(limits);
    }
}
