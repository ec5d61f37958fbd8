package io.github.dqlite4j.compatibility;

import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;

import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;

import org.w3c.dom.Document;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Checks a bundle against the requirements of Maven Central, which
 * {@code docs/project/releasing.md} lists. {@code build/release-bundle.sh} runs this file
 * from its source, so it uses only the JDK and {@code gpgv}.
 */
final class BundleCheckMain {

	private static final long SIZE_LIMIT = 1_000_000_000;

	private static final String NAMESPACE = "/io/github/dqlite4j";

	private static final Pattern SIGNATURE_OR_CHECKSUM = Pattern.compile("\\.(asc|md5|sha1|sha256|sha512)$");

	/**
	 * This line of {@code gpgv} begins with the key that signed, and ends with its
	 * primary key.
	 */
	private static final Pattern SIGNED_BY_PRIMARY_KEY = Pattern.compile("(?m)^\\[GNUPG:] VALIDSIG (\\w+) .* \\1$");

	private static final List<String> INHERITED_METADATA = List.of("description", "url", "licenses/license/name",
			"licenses/license/url", "developers/developer/name", "scm/connection", "scm/developerConnection",
			"scm/url");

	private final List<String> problems = new ArrayList<>();

	private final Path root;

	private final Path publicKey;

	private BundleCheckMain(Path root, Path publicKey) {
		this.root = root;
		this.publicKey = publicKey;
	}

	/**
	 * Takes the bundle, and a file from {@code gpg --export} with the key that signed it.
	 */
	public static void main(String[] args) throws Exception {
		List<String> problems = problemsOf(Path.of(args[0]), Path.of(args[1]));
		if (!problems.isEmpty()) {
			System.err.println("The bundle does not meet the requirements in docs/project/releasing.md:");
			problems.forEach((problem) -> System.err.println("  " + problem));
			System.exit(1);
		}
	}

	static List<String> problemsOf(Path bundle, Path publicKey) throws Exception {
		if (Files.size(bundle) >= SIZE_LIMIT) {
			return List.of("The bundle has " + Files.size(bundle) + " bytes, and must be smaller than 1 GB.");
		}
		try (FileSystem zip = FileSystems.newFileSystem(bundle); Stream<Path> paths = Files.walk(zip.getPath("/"))) {
			List<Path> files = paths.filter(Files::isRegularFile).sorted().toList();
			BundleCheckMain check = new BundleCheckMain(zip.getPath("/"), publicKey.toAbsolutePath());
			check.require(!files.isEmpty(), "The bundle is empty.");
			for (Path file : files) {
				check.checkFile(file);
			}
			return check.problems.stream().distinct().toList();
		}
		catch (ZipException ex) {
			return List.of("The bundle is not a valid ZIP file: " + ex.getMessage());
		}
	}

	private void checkFile(Path file) throws Exception {
		Path directory = file.getParent();
		if (!require(directory.startsWith(NAMESPACE), directory + " is outside the namespace " + NAMESPACE + ".")
				|| !require(Files.exists(artifact(directory, ".pom")), directory + " has files, but no POM.")) {
			return;
		}
		if (SIGNATURE_OR_CHECKSUM.matcher(file.toString()).find()) {
			requireFile(this.root.resolve(SIGNATURE_OR_CHECKSUM.matcher(file.toString()).replaceFirst("")));
			return;
		}
		require(file.toString().matches(Pattern.quote(artifact(directory, "").toString()) + "[-.].+"),
				file + " is not named after its artifact and version.");
		checkChecksum(file, ".md5", "MD5");
		checkChecksum(file, ".sha1", "SHA-1");
		checkSignature(file);
		if (file.equals(artifact(directory, ".pom"))) {
			try {
				checkPom(file);
			}
			catch (SAXException ex) {
				this.problems.add(file + " or its parent is not valid XML: " + ex.getMessage());
			}
		}
	}

	private void checkChecksum(Path file, String extension, String algorithm) throws Exception {
		Path checksum = this.root.resolve(file + extension);
		if (requireFile(checksum)) {
			String actual = HexFormat.of()
				.formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file)));
			require(Files.readString(checksum).strip().equalsIgnoreCase(actual), checksum + " must be " + actual + ".");
		}
	}

	private void checkSignature(Path file) throws Exception {
		Path signature = this.root.resolve(file + ".asc");
		if (!requireFile(signature)) {
			return;
		}
		require(Files.readString(signature, StandardCharsets.ISO_8859_1).startsWith("-----BEGIN PGP SIGNATURE-----"),
				signature + " is not in ASCII armor.");
		Path signatureCopy = Files.write(Files.createTempFile("bundle", ".asc"), Files.readAllBytes(signature));
		Path fileCopy = Files.write(Files.createTempFile("bundle", ".data"), Files.readAllBytes(file));
		try {
			Process gpgv = new ProcessBuilder("gpgv", "--status-fd=1", "--keyring", this.publicKey.toString(),
					signatureCopy.toString(), fileCopy.toString())
				.redirectError(Redirect.DISCARD)
				.start();
			String status = new String(gpgv.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (require(gpgv.waitFor() == 0, signature + " is not this key's signature of the file.")) {
				require(SIGNED_BY_PRIMARY_KEY.matcher(status).find(),
						signature + " was made with a subkey, and not with the primary key.");
			}
		}
		finally {
			Files.delete(signatureCopy);
			Files.delete(fileCopy);
		}
	}

	private void checkPom(Path file) throws Exception {
		List<Document> lineage = withParents(file);
		Document pom = lineage.get(0);
		Path directory = directoryOf(inherited(lineage, "groupId"), text(pom, "artifactId"),
				inherited(lineage, "version"));
		require(directory.equals(file.getParent()), file + " has the coordinates of " + directory + ".");
		String snapshot = text(pom, "/*[self::version or parent::properties][contains(., '-SNAPSHOT')]");
		require(snapshot.isEmpty(), file + " names the snapshot " + snapshot + ".");
		require(!text(pom, "name").isEmpty(), file + " lacks name, which is not inherited.");
		for (String element : INHERITED_METADATA) {
			require(!inherited(lineage, element).isEmpty(), file + " lacks " + element + ".");
		}
		if (!text(pom, "packaging").equals("pom")) {
			for (String ending : List.of(".jar", "-sources.jar", "-javadoc.jar")) {
				requireFile(artifact(file.getParent(), ending));
			}
		}
	}

	/**
	 * Reads a POM and then its parents. Ours are released together, so they must be in
	 * the bundle.
	 */
	private List<Document> withParents(Path file) throws Exception {
		Document pom = parse(file);
		List<Document> lineage = new ArrayList<>(List.of(pom));
		if (!text(pom, "parent").isEmpty()) {
			Path parent = artifact(directoryOf(text(pom, "parent/groupId"), text(pom, "parent/artifactId"),
					text(pom, "parent/version")), ".pom");
			if (requireFile(parent)) {
				lineage.addAll(withParents(parent));
			}
		}
		return lineage;
	}

	private Path directoryOf(String group, String artifact, String version) {
		return this.root.resolve(group.replace('.', '/')).resolve(artifact).resolve(version);
	}

	private boolean requireFile(Path file) {
		return require(Files.exists(file), file + " is missing.");
	}

	private boolean require(boolean condition, String problem) {
		if (!condition) {
			this.problems.add(problem);
		}
		return condition;
	}

	/**
	 * For {@code driver/1.0} and {@code .pom}, returns {@code driver/1.0/driver-1.0.pom}.
	 */
	private static Path artifact(Path directory, String ending) {
		return directory.resolve(directory.getParent().getFileName() + "-" + directory.getFileName() + ending);
	}

	private static Document parse(Path file) throws Exception {
		DocumentBuilder parser = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder();
		// without a handler, the parser also prints the error that it throws
		parser.setErrorHandler(new DefaultHandler());
		try (InputStream content = Files.newInputStream(file)) {
			return parser.parse(content);
		}
	}

	private static String inherited(List<Document> lineage, String path) throws Exception {
		for (Document pom : lineage) {
			String text = text(pom, path);
			if (!text.isEmpty()) {
				return text;
			}
		}
		return "";
	}

	private static String text(Document pom, String path) throws Exception {
		return XPathFactory.newDefaultInstance().newXPath().evaluate("/project/" + path, pom).strip();
	}

}
