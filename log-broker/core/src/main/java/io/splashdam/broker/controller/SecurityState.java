package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The users, ACLs and quotas of a single node. An image is only built when it is needed, so that replaying a long log takes linear time.
 * Owned by the controller's thread.
 */
final class SecurityState {
    private final Map<String, Map<ScramMechanism, ScramCredential>> users = new HashMap<>();
    private final Set<Acl> acls = new LinkedHashSet<>();
    private final Map<QuotaEntity, Map<String, Double>> quotas = new HashMap<>();
    private final Set<Byte> changedKinds = new HashSet<>();

    void replay(SecurityCommand command) {
        changedKinds.add(command.kind());
        switch (command) {
            case SecurityCommand.UserSet set ->
                users.compute(
                        set.user(), (user, old) -> set.credentials().isEmpty() ? null : Map.copyOf(set.credentials()));
            case SecurityCommand.AclsChanged changed ->
                changed.acls().forEach(changed.isCreation() ? acls::add : acls::remove);
            case SecurityCommand.QuotasSet set ->
                quotas.compute(set.entity(), (entity, old) -> set.values().isEmpty() ? null : Map.copyOf(set.values()));
        }
    }

    /** Returns the image with the changes since the previous call. */
    ClusterImage update(ClusterImage image) {
        if (changedKinds.isEmpty()) {
            return image;
        }
        SecurityImage old = image.security();
        return image.withSecurity(new SecurityImage(
                changedKinds.remove(SecurityCommand.UserSet.KIND)
                        ? Collections.unmodifiableMap(new HashMap<>(users))
                        : old.users(),
                changedKinds.remove(SecurityCommand.AclsChanged.KIND)
                        ? Collections.unmodifiableSet(new LinkedHashSet<>(acls))
                        : old.acls(),
                changedKinds.remove(SecurityCommand.QuotasSet.KIND)
                        ? Collections.unmodifiableMap(new HashMap<>(quotas))
                        : old.quotas()));
    }

    static void addTo(SecurityImage image, List<MetadataCommand> snapshot) {
        image.users().forEach((user, credentials) -> snapshot.add(new SecurityCommand.UserSet(user, credentials)));
        image.quotas().forEach((entity, values) -> snapshot.add(new SecurityCommand.QuotasSet(entity, values)));
        if (!image.acls().isEmpty()) {
            snapshot.add(new SecurityCommand.AclsChanged(true, List.copyOf(image.acls())));
        }
    }
}
