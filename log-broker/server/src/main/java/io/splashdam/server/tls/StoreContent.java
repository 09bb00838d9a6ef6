package io.splashdam.server.tls;

import io.splashdam.broker.config.security.KeyStoreConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.failure.FailureText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the bytes of a key store or trust store at one moment. Two objects are equal if nothing has changed. All methods
 * report an unusable store with a {@link ConfigException} that names its setting.
 */
record StoreContent(KeyStoreConfig config, ByteBuffer bytes) {
    private static final int MAX_BYTES = 4 << 20;

    static @Nullable StoreContent read(@Nullable KeyStoreConfig config) {
        if (config == null) {
            return null;
        }
        if (config.location().isEmpty()) {
            return new StoreContent(
                    config, ByteBuffer.wrap(config.text().value().getBytes(StandardCharsets.UTF_8)));
        }
        try {
            Path file = Path.of(config.location());
            // Reading a pipe or a device might never end.
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                throw config.invalid("expected an existing file of at most 4 MiB; check the path");
            }
            return new StoreContent(config, ByteBuffer.wrap(Files.readAllBytes(file)));
        } catch (IOException | InvalidPathException e) {
            throw config.invalid("cannot be read (" + FailureText.of(e) + "); check its permissions");
        }
    }

    /** Returns the keys of a key store. There is at least one, and all are valid now. */
    List<Identity> identities(Instant now) {
        try {
            List<Identity> identities = parseIdentities();
            if (identities.isEmpty()) {
                throw new GeneralSecurityException("it contains no private key");
            }
            for (Identity identity : identities) {
                check(identity, now);
            }
            return identities;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    private List<Identity> parseIdentities() throws GeneralSecurityException, IOException {
        char[] password = config.keyPassword().value().toCharArray();
        if (config.type().equals(KeyStoreConfig.PEM)) {
            List<X509Certificate> chain = Pem.certificates(text());
            return List.of(new Identity(Pem.key(text(), chain.get(0), password), chain));
        }
        KeyStore store = open();
        List<Identity> identities = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.getKey(alias, password) instanceof PrivateKey key && store.getCertificateChain(alias) != null) {
                identities.add(new Identity(
                        key,
                        Stream.of(store.getCertificateChain(alias))
                                .map(X509Certificate.class::cast)
                                .toList()));
            }
        }
        return identities;
    }

    private void check(Identity identity, Instant now) throws GeneralSecurityException {
        Instant from = identity.certificate().getNotBefore().toInstant();
        if (now.isBefore(from) || now.isAfter(identity.expiry())) {
            throw config.invalid("the certificate of " + identity + " is only valid from " + from + " to "
                    + identity.expiry() + "; renew it, or check the clock");
        }
        if (!identity.isMatching()) {
            throw config.invalid("the certificate of " + identity
                    + " does not belong to the private key; put the key's own certificate first");
        }
    }

    /** Returns the certificates of a trust store. There is at least one. */
    List<X509Certificate> certificates() {
        try {
            if (config.type().equals(KeyStoreConfig.PEM)) {
                return Pem.certificates(text());
            }
            KeyStore store = open();
            List<X509Certificate> certificates = new ArrayList<>();
            for (String alias : Collections.list(store.aliases())) {
                if (store.getCertificate(alias) instanceof X509Certificate certificate) {
                    certificates.add(certificate);
                }
            }
            if (certificates.isEmpty()) {
                throw new GeneralSecurityException("it contains no certificate");
            }
            return certificates;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    private KeyStore open() throws GeneralSecurityException, IOException {
        byte[] content = new byte[bytes.remaining()];
        bytes.get(0, content);
        String password = config.password().value();
        KeyStore store = KeyStore.getInstance(config.type());
        store.load(new ByteArrayInputStream(content), password.isEmpty() ? null : password.toCharArray());
        return store;
    }

    private String text() {
        return StandardCharsets.ISO_8859_1.decode(bytes.duplicate()).toString();
    }

    private ConfigException unusable(Exception cause) {
        return config.invalid("cannot be used as " + config.type() + " ("
                + Objects.requireNonNullElse(cause.getMessage(), "it is incomplete")
                + "); check the type, the content and the passwords of the store");
    }
}
