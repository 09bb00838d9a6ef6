package io.splashdam.broker.access;

import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.AuthorizerConfig;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides like Kafka's {@code StandardAuthorizer} (KIP-801). Super users may do everything. Others need an ACL that allows an operation,
 * and none that denies it. Thread-safe.
 */
public final class Authorizer {
    private final AuthorizerConfig config;
    private final Supplier<@Nullable SecurityImage> image;
    private final AuditLog audit;
    private volatile @Nullable AclIndex index;

    /**
     * Creates the authorizer of a broker or controller.
     *
     * @param image returns the current ACLs, or null while they are not loaded; only super users are admitted then
     */
    public Authorizer(AuthorizerConfig config, Supplier<@Nullable SecurityImage> image, AuditLog audit) {
        this.config = config;
        this.image = image;
        this.audit = audit;
    }

    /** Returns whether ACLs are enforced. */
    public boolean isEnabled() {
        return config.isEnabled();
    }

    /** Returns the permissions of a client. They follow later changes of the ACLs. */
    public Permissions permissionsOf(Caller caller) {
        return new Permissions(
                this, caller, !config.isEnabled() || config.superUsers().contains(caller.principal()));
    }

    /** Returns the permissions of a program in the broker's process, to which no ACL applies. */
    public Permissions unrestricted(Caller caller) {
        return new Permissions(this, caller, true);
    }

    AuditLog audit() {
        return audit;
    }

    /** Returns the index of the current ACLs. Threads that race may each build it, but none uses an outdated one. */
    AclIndex index() {
        SecurityImage current = image.get();
        if (current == null) {
            return new AclIndex(Set.of(), false);
        }
        AclIndex known = index;
        if (known == null || !known.isOf(current.acls())) {
            known = new AclIndex(current.acls(), config.allowsWithoutAcl());
            index = known;
        }
        return known;
    }
}
