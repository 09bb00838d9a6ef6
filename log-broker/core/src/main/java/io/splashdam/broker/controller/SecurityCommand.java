package io.splashdam.broker.controller;

import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A change of the users, ACLs or quotas of a single node. */
sealed interface SecurityCommand extends MetadataCommand {
    /** The credentials of a user were replaced by these. An empty map deletes the user. */
    record UserSet(String user, Map<ScramMechanism, ScramCredential> credentials) implements SecurityCommand {
        static final byte KIND = 20;

        @Override
        public byte kind() {
            return KIND;
        }

        @Override
        public void write(MetadataCommand.Writer to) {
            to.string(user).int32(credentials.size());
            credentials.forEach((mechanism, credential) -> to.int8(mechanism.code())
                    .bytes(credential.salt())
                    .bytes(credential.storedKey())
                    .bytes(credential.serverKey())
                    .int32(credential.iterations()));
        }

        static UserSet read(ByteBuffer in) {
            String user = MetadataCommand.string(in);
            Map<ScramMechanism, ScramCredential> credentials = new HashMap<>();
            for (int left = in.getInt(); left > 0; left--) {
                credentials.put(
                        Objects.requireNonNull(ScramMechanism.of(in.get())),
                        new ScramCredential(
                                MetadataCommand.bytes(in),
                                MetadataCommand.bytes(in),
                                MetadataCommand.bytes(in),
                                in.getInt()));
            }
            return new UserSet(user, credentials);
        }
    }

    /** These ACLs were created or deleted. */
    record AclsChanged(boolean isCreation, List<Acl> acls) implements SecurityCommand {
        static final byte KIND = 21;

        @Override
        public byte kind() {
            return KIND;
        }

        @Override
        public void write(MetadataCommand.Writer to) {
            to.int8((byte) (isCreation ? 1 : 0)).int32(acls.size());
            for (Acl acl : acls) {
                to.int8(acl.type().code()).string(acl.name()).int8(acl.patternCode());
                to.string(acl.principal()).string(acl.host());
                to.int8(acl.operation().code()).int8(acl.permissionCode());
            }
        }

        static AclsChanged read(ByteBuffer in) {
            boolean isCreation = in.get() == 1;
            List<Acl> acls = new ArrayList<>();
            for (int left = in.getInt(); left > 0; left--) {
                acls.add(Objects.requireNonNull(Acl.of(
                        in.get(),
                        MetadataCommand.string(in),
                        in.get(),
                        MetadataCommand.string(in),
                        MetadataCommand.string(in),
                        in.get(),
                        in.get())));
            }
            return new AclsChanged(isCreation, acls);
        }
    }

    /** The quotas of an entity were replaced by these. An empty map removes them. */
    record QuotasSet(QuotaEntity entity, Map<String, Double> values) implements SecurityCommand {
        static final byte KIND = 22;

        @Override
        public byte kind() {
            return KIND;
        }

        @Override
        public void write(MetadataCommand.Writer to) {
            to.map(entity.parts()).int32(values.size());
            values.forEach((key, value) -> to.string(key).int64(Double.doubleToLongBits(value)));
        }

        static QuotasSet read(ByteBuffer in) {
            QuotaEntity entity = QuotaEntity.of(MetadataCommand.map(in));
            Map<String, Double> values = new HashMap<>();
            for (int left = in.getInt(); left > 0; left--) {
                values.put(MetadataCommand.string(in), in.getDouble());
            }
            return new QuotasSet(entity, values);
        }
    }
}
