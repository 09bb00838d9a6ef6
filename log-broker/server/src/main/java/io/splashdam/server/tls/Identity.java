package io.splashdam.server.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;

/**
 * Holds a private key and its certificates.
 *
 * @param chain the certificate of the key, followed by those of its authorities
 */
public record Identity(PrivateKey key, List<X509Certificate> chain) {
    /** Reads an unencrypted key and its certificates from PEM text. */
    public static Identity parse(String pem) throws GeneralSecurityException, IOException {
        List<X509Certificate> chain = Pem.certificates(pem);
        return new Identity(Pem.key(pem, chain.get(0), new char[0]), chain);
    }

    /** Returns the certificate of the key. */
    public X509Certificate certificate() {
        return chain.get(0);
    }

    /** Returns the time at which the certificate expires. */
    public Instant expiry() {
        return certificate().getNotAfter().toInstant();
    }

    /** Returns the subject alternative names of the certificate. */
    public List<String> hosts() throws GeneralSecurityException {
        Collection<List<?>> names = certificate().getSubjectAlternativeNames();
        return names == null
                ? List.of()
                : names.stream()
                        .map(name -> name.get(1))
                        .filter(String.class::isInstance)
                        .map(String.class::cast)
                        .toList();
    }

    /** Returns the certificates as PEM text. */
    public String certificatesPem() throws GeneralSecurityException {
        var text = new StringBuilder();
        for (X509Certificate certificate : chain) {
            text.append(Pem.block(Pem.CERTIFICATE, certificate.getEncoded()));
        }
        return text.toString();
    }

    /** Returns the unencrypted key and the certificates as PEM text. */
    public String pem() throws GeneralSecurityException {
        return Pem.block(Pem.KEY, key.getEncoded()) + certificatesPem();
    }

    /** Returns whether the certificate belongs to the key. */
    boolean isMatching() throws GeneralSecurityException {
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "EC" -> "SHA256withECDSA";
                    case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        signature.update(certificate().getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certificate().getPublicKey());
        signature.update(certificate().getEncoded());
        return signature.verify(signed);
    }

    @Override
    public String toString() {
        return certificate().getSubjectX500Principal().getName();
    }
}
