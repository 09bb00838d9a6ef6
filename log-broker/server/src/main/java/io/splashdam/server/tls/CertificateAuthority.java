package io.splashdam.server.tls;

import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import javax.security.auth.x500.X500Principal;

/**
 * Issues certificates with ECDSA keys on the curve P-256 (RFC 5280). The JDK creates the keys and the signatures.
 *
 * @param identity the key and the certificate of an authority that {@link #create} has made
 */
public record CertificateAuthority(Identity identity) {
    private static final String ECDSA_WITH_SHA_256 = "2a8648ce3d040302";
    private static final String SUBJECT_KEY_ID = "551d0e";
    private static final String KEY_USAGE = "551d0f";
    private static final String ALTERNATIVE_NAMES = "551d11";
    private static final String BASIC_CONSTRAINTS = "551d13";
    private static final String AUTHORITY_KEY_ID = "551d23";
    private static final String EXTENDED_KEY_USAGE = "551d25";
    private static final String SERVER_AUTHENTICATION = "2b06010505070301";
    private static final String CLIENT_AUTHENTICATION = "2b06010505070302";
    private static final byte[] SIGNS_CERTIFICATES = Der.bits(1, (byte) 0x06);
    private static final byte[] SIGNS_HANDSHAKES = Der.bits(7, (byte) 0x80);
    private static final byte[] VERSION_3 = Der.explicit(0, Der.integer(BigInteger.TWO));
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;
    private static final int KEY_ID_BYTES = 20;
    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private record Party(X500Principal name, KeyPair keys) {
        static Party generate(String subject) throws GeneralSecurityException {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"), RANDOM);
            return new Party(new X500Principal(subject), generator.generateKeyPair());
        }

        byte[] keyId() throws GeneralSecurityException {
            return Arrays.copyOf(
                    MessageDigest.getInstance("SHA-256").digest(keys.getPublic().getEncoded()), KEY_ID_BYTES);
        }
    }

    /** Creates an authority with a new key and a subject such as {@code CN=Example CA}. */
    public static CertificateAuthority create(String subject, Instant from, Instant until)
            throws GeneralSecurityException {
        Party self = Party.generate(subject);
        return new CertificateAuthority(sign(
                self,
                self,
                from,
                until,
                List.of(
                        critical(BASIC_CONSTRAINTS, Der.sequence(Der.bool(true), Der.integer(BigInteger.ZERO))),
                        critical(KEY_USAGE, SIGNS_CERTIFICATES))));
    }

    /**
     * Creates a key with a certificate that servers and clients can use.
     *
     * @param hosts host names and IP addresses; may be empty for a client
     */
    public Identity issue(String subject, Collection<String> hosts, Instant from, Instant until)
            throws GeneralSecurityException {
        List<byte[]> extensions = new ArrayList<>(List.of(
                critical(BASIC_CONSTRAINTS, Der.sequence()),
                critical(KEY_USAGE, SIGNS_HANDSHAKES),
                extension(
                        EXTENDED_KEY_USAGE,
                        Der.sequence(Der.identifier(SERVER_AUTHENTICATION), Der.identifier(CLIENT_AUTHENTICATION)))));
        if (!hosts.isEmpty()) {
            extensions.add(extension(
                    ALTERNATIVE_NAMES,
                    Der.sequence(hosts.stream().map(CertificateAuthority::name).toArray(byte[][]::new))));
        }
        X509Certificate own = identity.certificate();
        return sign(
                Party.generate(subject),
                new Party(own.getSubjectX500Principal(), new KeyPair(own.getPublicKey(), identity.key())),
                from,
                until,
                extensions);
    }

    /** Returns whether a text is an IP address or a host name, which may begin with a wildcard. */
    public static boolean isHost(String text) {
        return NetUtil.createByteArrayFromIpAddressString(text) != null
                || text.matches("(\\*\\.)?[A-Za-z0-9][A-Za-z0-9-]*(\\.[A-Za-z0-9][A-Za-z0-9-]*)*");
    }

    private static byte[] name(String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        return address != null
                ? Der.implicit(IP_ADDRESS, address)
                : Der.implicit(DNS_NAME, host.getBytes(StandardCharsets.US_ASCII));
    }

    private static Identity sign(Party subject, Party issuer, Instant from, Instant until, List<byte[]> given)
            throws GeneralSecurityException {
        List<byte[]> extensions = new ArrayList<>(given);
        extensions.add(extension(SUBJECT_KEY_ID, Der.octets(subject.keyId())));
        extensions.add(extension(AUTHORITY_KEY_ID, Der.sequence(Der.implicit(0, issuer.keyId()))));
        byte[] algorithm = Der.sequence(Der.identifier(ECDSA_WITH_SHA_256));
        byte[] content = Der.sequence(
                VERSION_3,
                Der.integer(new BigInteger(SERIAL_BITS, RANDOM)),
                algorithm,
                issuer.name().getEncoded(),
                Der.sequence(Der.time(from), Der.time(until)),
                subject.name().getEncoded(),
                subject.keys().getPublic().getEncoded(),
                Der.explicit(3, Der.sequence(extensions.toArray(byte[][]::new))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(issuer.keys().getPrivate());
        signature.update(content);
        return new Identity(
                subject.keys().getPrivate(),
                List.of(Pem.certificate(Der.sequence(content, algorithm, Der.bits(0, signature.sign())))));
    }

    private static byte[] extension(String id, byte[] value) {
        return Der.sequence(Der.identifier(id), Der.octets(value));
    }

    private static byte[] critical(String id, byte[] value) {
        return Der.sequence(Der.identifier(id), Der.bool(true), Der.octets(value));
    }
}
