package io.splashdam.installer;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.splashdam.pipeline.internal.plugin.PluginResolver;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.LocalRepository;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.resolution.ArtifactDescriptorPolicy;
import org.eclipse.aether.resolution.ArtifactResolutionException;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.transfer.ChecksumFailureException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.transfer.TransferListener;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.jspecify.annotations.Nullable;

/** Uses Maven Central and the local repository, with the mirrors, proxies and repositories of the user's settings.xml. */
public final class MavenResolver implements PluginResolver {
    private static final String SCOPE = "runtime";

    @Override
    public Map<String, Path> resolve(
            List<String> coordinates,
            Set<String> excluded,
            @Nullable URI remote,
            @Nullable Path local,
            Consumer<String> onDownload)
            throws IOException {
        List<Exclusion> exclusions =
                excluded.stream().map(id -> new Exclusion("*", id, "*", "*")).toList();
        List<Dependency> wanted = coordinates.stream()
                .map(each -> new Dependency(new DefaultArtifact(each), SCOPE, false, exclusions))
                .toList();
        ContextOverrides settings = ContextOverrides.create()
                .withUserSettings(true)
                .withLocalRepositoryOverride(local)
                .transferListener(listener(onDownload))
                .build();
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            List<RemoteRepository> repositories = remote == null ? maven.remoteRepositories() : List.of(at(remote));
            var request = new DependencyRequest(new CollectRequest(wanted, null, repositories), null);
            // By default, a pom that cannot be read gives a plugin without its dependencies.
            var session = new DefaultRepositorySystemSession(maven.repositorySystemSession())
                    .setArtifactDescriptorPolicy((any, artifact) -> ArtifactDescriptorPolicy.STRICT);
            // Code is only downloaded from repositories that the user has chosen.
            session.setIgnoreArtifactDescriptorRepositories(true);
            session.setChecksumPolicy(RepositoryPolicy.CHECKSUM_POLICY_FAIL);
            session.setConfigProperty("aether.checksums.algorithms", "SHA-1,SHA-256,SHA-512,MD5");
            Map<String, Path> jars = new TreeMap<>();
            for (ArtifactResult result : maven.repositorySystem()
                    .resolveDependencies(session, request)
                    .getArtifactResults()) {
                Artifact artifact = result.getArtifact();
                String name = artifact.getFile().getName();
                if (name.endsWith(".jar")) {

                    jars.put(
                            jars.containsKey(name) ? artifact.getGroupId() + "-" + name : name,
                            verified(result, maven, session));
                }
            }
            return jars;
        } catch (DependencyResolutionException | ArtifactResolutionException e) {
            throw failure(e);
        }
    }

    /** Takes the credentials out of the URL, which appears in messages. */
    private static RemoteRepository at(URI url) {
        var repository = new RemoteRepository.Builder(
                "splashdam", "default", url.toString().replaceFirst("//[^/]*@", "//"));
        if (url.getUserInfo() != null) {
            String[] login = url.getUserInfo().split(":", 2);
            repository.setAuthentication(new AuthenticationBuilder()
                    .addUsername(login[0])
                    .addPassword(login.length > 1 ? login[1] : "")
                    .build());
        }
        return repository.build();
    }

    /**
     * The resolver trusts its local repository, in which Maven by default also keeps downloads with a wrong or missing
     * checksum. Such a jar is downloaded again, into a folder that Maven does not use. What the user has built has no checksum.
     */
    private static Path verified(ArtifactResult found, Context maven, RepositorySystemSession session)
            throws IOException, ArtifactResolutionException {
        Path jar = found.getArtifact().getFile().toPath();
        if (!(found.getRepository() instanceof RemoteRepository) || matchesChecksum(jar)) {
            return jar;
        }
        var own = new LocalRepository(new File(session.getLocalRepository().getBasedir(), ".splashdam"));
        var again = new DefaultRepositorySystemSession(session)
                .setLocalRepositoryManager(maven.repositorySystem().newLocalRepositoryManager(session, own));
        return maven.repositorySystem()
                .resolveArtifact(again, found.getRequest())
                .getArtifact()
                .getFile()
                .toPath();
    }

    private static boolean matchesChecksum(Path jar) throws IOException {
        Path file = Path.of(jar + ".sha1");
        return Files.exists(file)
                && Files.readString(file, StandardCharsets.ISO_8859_1).startsWith(sha1(jar));
    }

    private static String sha1(Path jar) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(jar), MessageDigest.getInstance("SHA-1"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Expected every JDK to have SHA-1", e);
        }
    }

    private static IOException failure(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ArtifactNotFoundException missing) {
                return new FileNotFoundException("no repository has " + missing.getArtifact());
            }
            if (cause.getCause() instanceof ChecksumFailureException && cause instanceof ArtifactTransferException) {
                return new ChecksumException(String.valueOf(cause.getMessage()));
            }
            if (cause.getCause() instanceof FileSystemException file) {
                return file;
            }
            if (cause instanceof ArtifactTransferException) {
                return new IOException(cause.getMessage(), failure);
            }
        }
        return new IOException(failure.getMessage(), failure);
    }

    private static TransferListener listener(Consumer<String> onDownload) {
        return new AbstractTransferListener() {
            @Override
            public void transferStarted(TransferEvent event) {
                String path = event.getResource().getResourceName();
                if (path.endsWith(".jar")) {
                    onDownload.accept(path.substring(path.lastIndexOf('/') + 1));
                }
            }
        };
    }
}
