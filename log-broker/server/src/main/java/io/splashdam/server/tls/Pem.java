package io.splashdam.server.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Reads and writes certificates and private keys as PEM text (RFC 7468). */
final class Pem {
    static final String CERTIFICATE = "CERTIFICATE";
    static final String KEY = "PRIVATE KEY";

    private static final int LINE_CHARS = 64;

    private Pem() {}

    static String block(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(LINE_CHARS, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }

    /** Returns the certificates in the order of the text. There is at least one. */
    static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (byte[] block : blocks(text, CERTIFICATE)) {
            certificates.add(certificate(block));
        }
        if (certificates.isEmpty()) {
            throw new GeneralSecurityException("it contains no certificate in PEM format");
        }
        return certificates;
    }

    static X509Certificate certificate(byte[] encoded) throws GeneralSecurityException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    /** Returns the private key that belongs to a certificate. The password is only used if the key is encrypted. */
    static PrivateKey key(String text, X509Certificate certificate, char[] password)
            throws GeneralSecurityException, IOException {
        List<byte[]> plain = blocks(text, KEY);
        List<byte[]> encrypted = blocks(text, "ENCRYPTED " + KEY);
        if (plain.size() + encrypted.size() != 1) {
            throw new GeneralSecurityException(
                    "it must contain one private key in the format PKCS #8, which `openssl pkey` writes");
        }
        return KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                .generatePrivate(
                        plain.isEmpty() ? decrypt(encrypted.get(0), password) : new PKCS8EncodedKeySpec(plain.get(0)));
    }

    private static PKCS8EncodedKeySpec decrypt(byte[] encoded, char[] password)
            throws GeneralSecurityException, IOException {
        var key = new EncryptedPrivateKeyInfo(encoded);
        String algorithm = key.getAlgName();
        Cipher cipher = Cipher.getInstance(algorithm);
        cipher.init(
                Cipher.DECRYPT_MODE,
                SecretKeyFactory.getInstance(algorithm).generateSecret(new PBEKeySpec(password)),
                key.getAlgParameters());
        return key.getKeySpec(cipher);
    }

    private static List<byte[]> blocks(String text, String label) throws GeneralSecurityException {
        // A file that is being written may end after a complete certificate and a part of the next.
        if (text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END")) {
            throw new GeneralSecurityException("its last PEM block is incomplete");
        }
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END")
                .matcher(text)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
    }
}
