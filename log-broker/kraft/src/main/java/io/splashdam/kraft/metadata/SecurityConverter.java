package io.splashdam.kraft.metadata;

import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.metadata.authorizer.StandardAcl;

/** Converts the users, ACLs and quotas of Kafka's images. Only the parts that have changed are converted. Thread-safe. */
// Kafka's images share their unchanged parts, so references are compared.
@SuppressWarnings("ReferenceEquality")
public final class SecurityConverter {
    private MetadataImage source = MetadataImage.EMPTY;
    private SecurityImage result = SecurityImage.EMPTY;

    /** Returns the converted image. It is the previous object if nothing has changed. */
    public synchronized SecurityImage convert(MetadataImage image) {
        boolean hasSameUsers = image.scram() == source.scram();
        boolean hasSameAcls = image.acls() == source.acls();
        boolean hasSameQuotas = image.clientQuotas() == source.clientQuotas();
        if (!hasSameUsers || !hasSameAcls || !hasSameQuotas) {
            result = new SecurityImage(
                    hasSameUsers ? result.users() : users(image),
                    hasSameAcls ? result.acls() : acls(image),
                    hasSameQuotas ? result.quotas() : quotas(image));
        }
        source = image;
        return result;
    }

    private static Map<String, Map<ScramMechanism, ScramCredential>> users(MetadataImage image) {
        Map<String, Map<ScramMechanism, ScramCredential>> users = new HashMap<>();
        image.scram().mechanisms().forEach((type, credentials) -> {
            ScramMechanism mechanism = ScramMechanism.of(type.type());
            if (mechanism != null) {
                credentials.forEach((user, stored) -> users.computeIfAbsent(user, absent -> new HashMap<>())
                        .put(
                                mechanism,
                                new ScramCredential(
                                        stored.salt(), stored.storedKey(), stored.serverKey(), stored.iterations())));
            }
        });
        return Collections.unmodifiableMap(users);
    }

    /** Leaves out the operations and resource types of later versions of Kafka, which no API here requires. */
    private static Set<Acl> acls(MetadataImage image) {
        Set<Acl> acls = new HashSet<>();
        for (StandardAcl stored : image.acls().acls().values()) {
            Acl acl = Acl.of(
                    stored.resourceType().code(),
                    stored.resourceName(),
                    stored.patternType().code(),
                    stored.principal(),
                    stored.host(),
                    stored.operation().code(),
                    stored.permissionType().code());
            if (acl != null) {
                acls.add(acl);
            }
        }
        return Collections.unmodifiableSet(acls);
    }

    private static Map<QuotaEntity, Map<String, Double>> quotas(MetadataImage image) {
        Map<QuotaEntity, Map<String, Double>> quotas = new HashMap<>();
        image.clientQuotas().entities().forEach((entity, values) -> {
            Map<String, String> parts = new HashMap<>(entity.entries());
            parts.replaceAll((type, name) -> Objects.requireNonNullElse(name, QuotaEntity.DEFAULT));
            if (!values.isEmpty()) {
                quotas.put(QuotaEntity.of(parts), Map.copyOf(values.quotas()));
            }
        });
        return Collections.unmodifiableMap(quotas);
    }
}
