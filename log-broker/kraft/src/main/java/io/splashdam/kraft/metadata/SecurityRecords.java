package io.splashdam.kraft.metadata;

import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.AccessControlEntryRecord;
import org.apache.kafka.common.metadata.ClientQuotaRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;

/** Describes users, ACLs and quotas with Kafka's metadata records. This is the inverse of {@link SecurityConverter}. Pure. */
final class SecurityRecords {
    private SecurityRecords() {}

    static List<ApiMessage> of(SecurityImage image) {
        List<ApiMessage> records = new ArrayList<>();
        image.users()
                .forEach((user, credentials) ->
                        credentials.forEach((mechanism, credential) -> records.add(of(user, mechanism, credential))));
        // The controller's random ids are UUIDs of version 4, so they never equal these.
        image.acls().forEach(acl -> records.add(of(new Uuid(1, records.size()), acl)));
        image.quotas().forEach((entity, values) -> values.forEach((key, value) -> records.add(of(entity, key, value))));
        return records;
    }

    private static ApiMessage of(String user, ScramMechanism mechanism, ScramCredential credential) {
        return new UserScramCredentialRecord()
                .setName(user)
                .setMechanism(mechanism.code())
                .setSalt(credential.salt())
                .setStoredKey(credential.storedKey())
                .setServerKey(credential.serverKey())
                .setIterations(credential.iterations());
    }

    private static ApiMessage of(Uuid id, Acl acl) {
        return new AccessControlEntryRecord()
                .setId(id)
                .setResourceType(acl.type().code())
                .setResourceName(acl.name())
                .setPatternType(acl.patternCode())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(acl.operation().code())
                .setPermissionType(acl.permissionCode());
    }

    private static ApiMessage of(QuotaEntity entity, String key, double value) {
        List<ClientQuotaRecord.EntityData> parts = new ArrayList<>();
        entity.parts()
                .forEach((type, name) -> parts.add(new ClientQuotaRecord.EntityData()
                        .setEntityType(type)
                        .setEntityName(QuotaEntity.toWire(name))));
        return new ClientQuotaRecord().setEntity(parts).setKey(key).setValue(value);
    }
}
