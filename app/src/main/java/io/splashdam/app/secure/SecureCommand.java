package io.splashdam.app.secure;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.IpLiteral;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.server.tls.CertificateAuthority;
import io.splashdam.server.tls.Identity;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Implements {@code splashdam secure}, which prepares a data directory for TLS, logins and ACLs
 * (docs/internals/design/security.md).
 */
@Command(
        name = "secure",
        description =
                "Create certificates, an administrator and client settings in DIR/security. From its next start, the broker requires TLS and a login on every listener, and denies what no ACL allows.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam secure --data d1 --host kafka1.example",
            "  splashdam secure --data d2 --host kafka2.example --from d1    # a further node",
            "  splashdam secure --data d1 --renew                           # needs no restart",
            "",
            "For a node on another machine, copy d2/security into its data directory."
        })
public final class SecureCommand implements Callable<Integer> {
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(20 * 365);

    /** Certificates are valid from a day ago, so that machines with slow clocks accept them. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1");

    private final Terminal terminal;
    private final Instant now = Instant.now();

    @Option(
            names = "--data",
            paramLabel = "DIR",
            required = true,
            description = "Data directory of the broker. It may exist already.")
    private Path data = Path.of("");

    @Option(
            names = "--host",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Host name or IP address at which clients and other nodes reach this node; repeatable. localhost is always included.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "Port for the client settings (default: ${DEFAULT-VALUE}).")
    private int port = 9092;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "Data directory of the cluster's first node, whose authority signs the certificate.")
    private @Nullable Path from;

    @Option(names = "--renew", description = "Only replace the node's certificate. It keeps its host names.")
    private boolean isRenewal;

    @Option(
            names = "--days",
            paramLabel = "N",
            description = "Validity of the node's certificate (default: ${DEFAULT-VALUE}).")
    private int days = 730;

    /** Creates the command. */
    public SecureCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        DataFormat.check(data);
        SecurityFiles files = SecurityFiles.of(data);
        validate(files);
        try {
            if (isRenewal) {
                renew(files);
            } else if (from != null) {
                addNode(files, SecurityFiles.of(from));
            } else {
                createFirstNode(files);
            }
            files.hideDataFromOthers();
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot secure " + data + " (" + FailureText.of(e) + ")",
                    "check the files in " + files.directory() + " and their permissions");
        }
        return ExitCode.OK.number();
    }

    private void validate(SecurityFiles files) {
        for (String host : hosts) {
            if (!CertificateAuthority.isHost(host)) {
                throw CommandFailure.usage(
                        "--host " + host + " is not a host name or IP address", "omit the protocol and the port");
            }
            InetAddress address = IpLiteral.parse(host);
            if (address != null && address.isAnyLocalAddress()) {
                throw CommandFailure.usage(
                        "--host " + host + " is not an address that clients can connect to",
                        "use the name or address that the broker advertises");
            }
        }
        if (days < 1 || days > AUTHORITY_VALIDITY.toDays()) {
            throw CommandFailure.usage(
                    "--days " + days + " is invalid", "expected 1 to " + AUTHORITY_VALIDITY.toDays());
        }
        if (port < 1 || port > 65_535) {
            throw CommandFailure.usage("--port " + port + " is invalid", "expected 1 to 65535");
        }
        if (isRenewal && !files.has(SecurityFiles.NODE)) {
            throw CommandFailure.notFound(files.path(SecurityFiles.NODE) + " does not exist", "omit --renew");
        }
        if (!isRenewal && SecurityFiles.ALL.stream().anyMatch(files::has)) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    files.directory() + " contains certificates or settings already",
                    "use --renew for a new certificate, or move the directory away to start over");
        }
    }

    /** The settings are written first: if the command is interrupted, the broker does not start instead of starting open. */
    private void createFirstNode(SecurityFiles files) throws IOException, GeneralSecurityException {
        var authority = CertificateAuthority.create(
                "CN=Splashdam CA " + now.toEpochMilli(), now.minus(BACKDATING), now.plus(AUTHORITY_VALIDITY));
        String trusted = authority.identity().certificatesPem();
        String password = SettingsText.randomPassword();
        files.write(SecurityFiles.BROKER, SettingsText.broker(SettingsText.randomPassword()));
        files.write(SecurityFiles.AUTHORITY, trusted);
        files.write(SecurityFiles.AUTHORITY_KEY, authority.identity().pem());
        files.addUser(SettingsText.ADMIN, password);
        files.write(
                SecurityFiles.CLIENT,
                SettingsText.client(
                        Map.of(
                                "bootstrap.servers",
                                address(),
                                "security.protocol",
                                "SASL_SSL",
                                "ssl.truststore.type",
                                "PEM",
                                "ssl.truststore.certificates",
                                trusted),
                        SettingsText.ADMIN,
                        password));
        files.write(SecurityFiles.KCAT, SettingsText.kcat(address(), files.path(SecurityFiles.AUTHORITY), password));
        issue(files, authority, LOOPBACK);
        terminal.out().println("created the user admin, whose password is in " + files.path(SecurityFiles.CLIENT));
        terminal.out().println("The broker is secured from its next start:");
        terminal.out().println("  splashdam broker --data " + data + " --listen " + address());
        terminal.out().println("  splashdam users --add alice --command-config " + files.path(SecurityFiles.CLIENT));
        terminal.out().println("  kcat -L -F " + files.path(SecurityFiles.KCAT));
    }

    private void addNode(SecurityFiles files, SecurityFiles first) throws IOException, GeneralSecurityException {
        CertificateAuthority authority = authorityOf(first);
        files.write(SecurityFiles.BROKER, first.read(SecurityFiles.BROKER));
        files.write(SecurityFiles.AUTHORITY, first.read(SecurityFiles.AUTHORITY));
        issue(files, authority, LOOPBACK);
        terminal.out()
                .println(
                        "If the node runs on another machine, copy " + files.directory() + " into its data directory.");
    }

    private void renew(SecurityFiles files) throws IOException, GeneralSecurityException {
        CertificateAuthority authority = authorityOf(from == null ? files : SecurityFiles.of(from));
        if (!files.read(SecurityFiles.AUTHORITY).contains(authority.identity().certificatesPem())) {
            throw CommandFailure.usage(
                    files.path(SecurityFiles.AUTHORITY) + " does not contain " + authority.identity(),
                    "name the first node of the same cluster with --from");
        }
        issue(files, authority, Identity.parse(files.read(SecurityFiles.NODE)).hosts());
        terminal.out().println("A running broker uses it within 10 seconds.");
    }

    private static CertificateAuthority authorityOf(SecurityFiles files) throws IOException, GeneralSecurityException {
        if (!files.has(SecurityFiles.AUTHORITY_KEY)) {
            throw CommandFailure.notFound(
                    files.path(SecurityFiles.AUTHORITY_KEY) + " does not exist",
                    "name the data directory of the first node with --from");
        }
        return new CertificateAuthority(Identity.parse(files.read(SecurityFiles.AUTHORITY_KEY)));
    }

    private void issue(SecurityFiles files, CertificateAuthority authority, List<String> furtherHosts)
            throws IOException, GeneralSecurityException {
        Set<String> names = new LinkedHashSet<>(hosts);
        names.addAll(furtherHosts);
        Instant until = Collections.min(
                List.of(now.plus(Duration.ofDays(days)), authority.identity().expiry()));
        Identity node = authority.issue("CN=" + SettingsText.NODE_USER, names, now.minus(BACKDATING), until);
        files.write(SecurityFiles.NODE, node.pem());
        terminal.out()
                .println("created " + files.path(SecurityFiles.NODE) + " for " + String.join(", ", names)
                        + ", valid until " + node.expiry());
    }

    private String address() {
        return new Endpoint(
                        "",
                        hosts.stream()
                                .filter(host -> !host.startsWith("*"))
                                .findFirst()
                                .orElse("localhost"),
                        port)
                .address();
    }
}
