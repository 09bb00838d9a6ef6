package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Setting;
import io.splashdam.broker.config.setting.Settings;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Holds the settings of authorization.
 *
 * @param isEnabled whether {@code authorizer.class.name} is set; otherwise everything is allowed
 * @param superUsers {@code super.users}
 * @param allowsWithoutAcl {@code allow.everyone.if.no.acl.found}
 */
public record AuthorizerConfig(boolean isEnabled, Set<String> superUsers, boolean allowsWithoutAcl) {
    /** The value of {@code authorizer.class.name} that enables ACLs. No class is loaded. */
    public static final String STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    private static final Setting CLASS_NAME = Setting.choice(
            "authorizer.class.name",
            "",
            List.of(),
            "Enforces ACLs if it is " + STANDARD + ". If it is empty, every client may do everything.");
    private static final Setting SUPER_USERS = Setting.choice(
            "super.users",
            "",
            List.of(),
            "The principals that may do everything regardless of ACLs, such as User:admin;User:broker. In a cluster they must include the controllers.");
    private static final Setting ALLOW_EVERYONE = Setting.bool(
            "allow.everyone.if.no.acl.found", false, "Whether everyone may use a resource that no ACL applies to.");
    public static final List<Setting> SETTINGS = List.of(CLASS_NAME, SUPER_USERS, ALLOW_EVERYONE);

    public static AuthorizerConfig of(Settings settings) {
        String name = settings.required(CLASS_NAME);
        if (!name.isEmpty() && !name.equals(STANDARD)) {
            throw new ConfigException(CLASS_NAME.name(), name, "plug-ins are not supported; use " + STANDARD);
        }
        return new AuthorizerConfig(
                !name.isEmpty(), superUsers(settings.required(SUPER_USERS)), settings.bool(ALLOW_EVERYONE));
    }

    private static Set<String> superUsers(String text) {
        Set<String> principals = new HashSet<>();
        for (String each : text.split(";", -1)) {
            if (each.contains(":")) {
                principals.add(each.strip());
            } else if (!each.isBlank()) {
                throw new ConfigException(
                        SUPER_USERS.name(), text, "expected principals such as User:admin;User:broker");
            }
        }
        return Set.copyOf(principals);
    }

    /** Controllers need a quorum to read the ACLs, so they can only form it as super users. */
    public void checkForController() {
        if (isEnabled && superUsers.isEmpty()) {
            throw new ConfigException(
                    SUPER_USERS.name(),
                    "",
                    "the controllers could not elect a leader; add the principals of the nodes");
        }
    }

    public List<String> warnings(boolean hasAuthentication) {
        if (!isEnabled && hasAuthentication) {
            return List.of(
                    "there is no authorizer, so every user may do everything; set authorizer.class.name=" + STANDARD);
        }
        return isEnabled || superUsers.isEmpty()
                ? List.of()
                : List.of("super.users has no effect, and every client may do everything; set authorizer.class.name="
                        + STANDARD);
    }
}
