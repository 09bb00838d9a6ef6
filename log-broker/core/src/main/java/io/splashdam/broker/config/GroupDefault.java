package io.splashdam.broker.config;

import io.splashdam.broker.config.setting.ConfigException;
import java.util.Map;

/**
 * Holds the broker's value of a numeric setting that each group can override within the broker's limits.
 *
 * @param name the name of the group's setting, such as {@code streams.session.timeout.ms}
 */
public record GroupDefault(String name, int value, int min, int max) {
    /** Checks the broker's value against its limits. */
    public GroupDefault {
        checkWithin(name, value, min, max);
    }

    static void checkWithin(String name, int value, int min, int max) {
        if (value < min || value > max) {
            throw new ConfigException("group." + name, String.valueOf(value), expected(name, min, max));
        }
    }

    /** Returns the value of a group. As in Kafka, it is capped if the limits were changed after it was set. */
    public int effective(Map<String, String> own) {
        String text = own.get(name);
        return text == null ? value : Math.max(min, Math.min(Integer.parseInt(text), max));
    }

    /** Checks the value of a group, if it has one. */
    void check(Map<String, String> own) {
        String text = own.get(name);
        if (text != null && Integer.parseInt(text) != effective(own)) {
            throw new ConfigException(name, text, expected(name, min, max) + " of the broker");
        }
    }

    /** Checks that the session timeout of a group is longer than its heartbeat interval. */
    static void checkSession(GroupDefault session, GroupDefault heartbeat, Map<String, String> own) {
        if (session.effective(own) <= heartbeat.effective(own)) {
            throw new ConfigException(
                    session.name,
                    String.valueOf(session.effective(own)),
                    "expected more than " + heartbeat.name + ", which is " + heartbeat.effective(own));
        }
    }

    /** Checks that the broker's heartbeat interval is shorter than its session timeout. */
    static void checkHeartbeat(GroupDefault session, GroupDefault heartbeat) {
        if (heartbeat.value >= session.value) {
            throw new ConfigException(
                    "group." + heartbeat.name,
                    String.valueOf(heartbeat.value),
                    "expected less than group." + session.name + ", which is " + session.value);
        }
    }

    private static String expected(String name, int min, int max) {
        String limits = name.contains(".num.")
                ? "group." + name.replace(".num.", ".max.")
                : "group." + name.replaceFirst("\\.", ".min.") + " and group." + name.replaceFirst("\\.", ".max.");
        return "expected " + min + " to " + max + ", as set by " + limits;
    }
}
