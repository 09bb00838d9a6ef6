/**
 * Builds the source tree for both launchers, unless the last build is current: {@code java bin/Build.java ROOT}. It is no part of an
 * installation.
 *
 * <pre>
 *   target/launcher/current   names the folder of the last build and the source tree that it belongs to
 *                   stamp     has the time at which that build started; newer sources require another build
 *                   FOLDER/   has the class path and copies of our jars, because a running broker must not see its jars change
 * </pre>
 */
static final List<String> ARGUMENTS = List.of(
        "-Dfast", "-Dmaven.test.skip", "-pl", "app,connectors/worker,connectors/installer", "-am", "package");

/** Processes of the two previous builds may still be running. */
static final int KEPT_BUILDS = 3;

/** Shells and Java's argument files use the charset of the system. */
static final Charset NATIVE = Charset.forName(System.getProperty("native.encoding"));

static final boolean IS_WINDOWS = File.separatorChar == '\\';

Path root;
Path launcher;

void main(String[] args) throws InterruptedException {
    root = Path.of(args[0]);
    launcher = root.resolve("target/launcher");
    try (FileChannel lock = FileChannel.open(
            Files.createDirectories(launcher).resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        if (lock.tryLock() == null) {
            say("waiting for another build of " + root);
            lock.lock();
        }
        if (!isCurrent()) {
            build();
        }
    } catch (IOException | UncheckedIOException e) {
        fail("cannot build in " + launcher + " (" + e + "); check the folder's permissions, or run `mvnw clean`");
    }
}

boolean isCurrent() throws IOException {
    if (!Files.exists(launcher.resolve("stamp")) || !Files.exists(launcher.resolve("current"))) {
        return false;
    }
    List<String> current = Files.readAllLines(launcher.resolve("current"), NATIVE);
    long startedMs = launcher.resolve("stamp").toFile().lastModified();
    return current.size() == 2
            && current.get(1).equals(root.toString())
            && Files.exists(launcher.resolve(current.get(0)).resolve("classpath.args"))
            && sources().noneMatch(source -> isNewer(source, startedMs));
}

/** bin/splashdam examines the same files, so that it need not start this program for a current build. */
Stream<File> sources() {
    File top = root.toFile();
    Stream<File> modules = entries(top).flatMap(module -> Stream.concat(Stream.of(module), entries(module)));
    return Stream.concat(
            Stream.of(new File(top, "pom.xml"), new File(top, ".mvn")),
            modules.flatMap(module -> Stream.of(new File(module, "pom.xml"), new File(module, "src/main"))));
}

boolean isNewer(File file, long thanMs) {
    return file.lastModified() > thanMs || entries(file).anyMatch(entry -> isNewer(entry, thanMs));
}

Stream<File> entries(File directory) {
    return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of);
}

void build() throws IOException, InterruptedException {
    Path started = Files.writeString(launcher.resolve("started"), "");
    runMaven();
    String name = DateTimeFormatter.ofPattern("uuuuMMddHHmmss", Locale.ROOT).format(LocalDateTime.now()) + "."
            + ProcessHandle.current().pid();
    copyJars(launcher.resolve(name));
    Path current = Files.writeString(launcher.resolve("current.new"), name + "\n" + root + "\n", NATIVE);
    Files.move(current, launcher.resolve("current"), StandardCopyOption.ATOMIC_MOVE);
    Files.move(started, launcher.resolve("stamp"), StandardCopyOption.ATOMIC_MOVE);
    entries(launcher.toFile())
            .filter(folder -> folder.isDirectory() && !folder.getName().equals(name))
            .sorted(Comparator.reverseOrder())
            .skip(KEPT_BUILDS - 1)
            .forEach(this::delete);
}

void runMaven() throws InterruptedException {
    String maven = maven();
    List<String> command = new ArrayList<>(List.of(maven, "-B", "-q"));
    command.addAll(ARGUMENTS);
    say("building " + root + " (no tests); Maven downloads what its local repository lacks");
    try {
        if (new ProcessBuilder(command).directory(root.toFile()).inheritIO().start().waitFor() != 0) {
            fail("the build failed, see above; to repeat it, run in " + root + ": " + maven + " "
                    + String.join(" ", ARGUMENTS));
        }
    } catch (IOException e) {
        fail("no Maven at " + maven + "; unset MAVEN, or set it to the command of Maven 3.10 or newer");
    }
}

String maven() {
    String named = System.getenv().getOrDefault("MAVEN", "");
    if (!named.isEmpty()) {
        return named;
    }
    String suffix = IS_WINDOWS ? ".cmd" : "";
    return isNewEnough("mvn" + suffix) ? "mvn" + suffix : root.resolve("mvnw" + suffix).toString();
}

boolean isNewEnough(String maven) {
    try (BufferedReader output = new ProcessBuilder(maven, "-B", "--version")
            .redirectErrorStream(true)
            .start()
            .inputReader()) {
        return Pattern.compile("Apache Maven (3\\.[1-9][0-9]|[4-9])").matcher(output.readAllAsString()).find();
    } catch (IOException notInstalled) {
        return false;
    }
}

void copyJars(Path folder) throws IOException {
    Path connect = Files.createDirectories(folder.resolve("connect"));
    for (String module : List.of("worker", "installer")) {
        copy(root.resolve("connectors/" + module + "/target/lib"), connect.resolve(module));
    }
    List<String> jars = new ArrayList<>();
    for (Path jar : builtClassPath()) {
        jars.add((jar.startsWith(root) ? Files.copy(jar, folder.resolve(jar.getFileName())) : jar).toString());
    }
    String classPath = String.join(File.pathSeparator, jars);
    Files.writeString(folder.resolve("classpath"), classPath + "\n", NATIVE);
    // The class path is too long for a command line of cmd.exe.
    Files.writeString(folder.resolve("classpath.args"), "-cp \"" + classPath.replace("\\", "\\\\") + "\"\n", NATIVE);
}

List<Path> builtClassPath() throws IOException {
    Path target = root.resolve("app/target");
    // The folder may still have the jars of earlier versions.
    var built = new Properties();
    built.load(new StringReader(Files.readString(target.resolve("maven-archiver/pom.properties"))));
    return Stream.concat(
                    Stream.of(Files.readString(target.resolve("classpath")).strip().split(File.pathSeparator))
                            .map(Path::of),
                    Stream.of(target.resolve("splashdam-app-" + built.getProperty("version") + ".jar")))
            .toList();
}

void copy(Path from, Path to) throws IOException {
    Files.copy(from, to);
    for (File entry : entries(from.toFile()).toList()) {
        copy(entry.toPath(), to.resolve(entry.getName()));
    }
}

/** Windows cannot delete a jar that is in use. The next build tries again. */
void delete(File file) {
    entries(file).forEach(this::delete);
    file.delete();
}

void say(String text) {
    System.err.println("splashdam: " + text);
}

void fail(String text) {
    say(text);
    System.exit(1);
}
