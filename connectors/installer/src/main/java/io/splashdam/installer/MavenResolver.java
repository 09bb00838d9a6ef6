package io.splashdam.installer;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import io.splashdam.connect.plugin.PluginResolver;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.resolution.ArtifactDescriptorPolicy;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.eclipse.aether.transfer.AbstractTransferListener;
import org.eclipse.aether.transfer.ArtifactNotFoundException;
import org.eclipse.aether.transfer.ArtifactTransferException;
import org.eclipse.aether.transfer.TransferEvent;
import org.eclipse.aether.transfer.TransferListener;

/** Uses Maven Central and the local repository, with the mirrors, proxies and repositories of the user's settings.xml. */
public final class MavenResolver implements PluginResolver {
    private static final String SCOPE = "runtime";

    @Override
    public Map<String, Path> resolve(List<String> coordinates, Set<String> excluded, Consumer<String> onDownload)
            throws IOException {
        List<Exclusion> exclusions =
                excluded.stream().map(id -> new Exclusion("*", id, "*", "*")).toList();
        List<Dependency> wanted = coordinates.stream()
                .map(each -> new Dependency(new DefaultArtifact(each), SCOPE, false, exclusions))
                .toList();
        ContextOverrides settings = ContextOverrides.create()
                .withUserSettings(true)
                .transferListener(listener(onDownload))
                .build();
        try (Context maven = Runtimes.INSTANCE.getRuntime().create(settings)) {
            var request = new DependencyRequest(new CollectRequest(wanted, null, maven.remoteRepositories()), null);
            // By default, a pom that cannot be read gives a plugin without its dependencies.
            var session = new DefaultRepositorySystemSession(maven.repositorySystemSession())
                    .setArtifactDescriptorPolicy((any, artifact) -> ArtifactDescriptorPolicy.STRICT);
            // Code is only downloaded from repositories that the user has chosen.
            session.setIgnoreArtifactDescriptorRepositories(true);
            Map<String, Path> jars = new TreeMap<>();
            for (ArtifactResult result : maven.repositorySystem()
                    .resolveDependencies(session, request)
                    .getArtifactResults()) {
                Artifact artifact = result.getArtifact();
                String name = artifact.getFile().getName();
                if (name.endsWith(".jar")) {
                    jars.put(
                            jars.containsKey(name) ? artifact.getGroupId() + "-" + name : name,
                            artifact.getFile().toPath());
                }
            }
            return jars;
        } catch (DependencyResolutionException e) {
            throw failure(e);
        }
    }

    private static IOException failure(Exception failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ArtifactNotFoundException missing) {
                return new FileNotFoundException("no repository has " + missing.getArtifact());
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
