package io.github.dqlite4j.client.backup.internal;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.internal.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * The branches and tags of a backup: a ZIP file of plain SQLite files, with a description
 * that names the backup to which they belong.
 *
 * @param checksum the SHA-256 of the file with the main branch, without its seal
 * @param lastCommit the last commit of the main branch, which identifies that file after
 * it was changed with SQLite
 * @param registry the file that lists the branches and tags, or {@code null} if there
 * have never been any
 * @param branches the files of the branches by their numbers
 */
public record BranchArchive(String checksum, String lastCommit, @Nullable CheckedFile registry,
		SortedMap<Integer, CheckedFile> branches) {

	/**
	 * The format of backups that has last changed the archive. Those of 1 and 2 have
	 * none.
	 */
	private static final String FORMAT = "3";

	private static final String DESCRIPTION = "backup.properties";

	private static final String REGISTRY = "registry.db";

	/**
	 * Return the SHA-256 of a file.
	 */
	public static String checksumOf(CheckedFile file) throws IOException {
		try (DigestOutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), Sha256.newDigest())) {
			file.copyTo(out);
			return HexFormat.of().formatHex(out.getMessageDigest().digest());
		}
	}

	/**
	 * Write the archive to an empty file.
	 */
	public void write(CheckedFile file) throws IOException {
		try (ZipOutputStream zip = new ZipOutputStream(file.output())) {
			zip.setLevel(Deflater.BEST_SPEED);
			zip.putNextEntry(new ZipEntry(DESCRIPTION));
			zip.write(description().getBytes(StandardCharsets.ISO_8859_1));
			if (this.registry != null) {
				zip.putNextEntry(new ZipEntry(REGISTRY));
				this.registry.copyTo(zip);
			}
			for (Map.Entry<Integer, CheckedFile> branch : this.branches.entrySet()) {
				zip.putNextEntry(new ZipEntry(entryOf(branch.getKey())));
				branch.getValue().copyTo(zip);
			}
		}
	}

	private String description() {
		String numbers = this.branches.keySet().stream().map(String::valueOf).collect(Collectors.joining(" "));
		return "format=" + FORMAT + "\nsha256=" + this.checksum + "\ncommit=" + this.lastCommit + "\nregistry="
				+ (this.registry != null) + "\nbranches=" + numbers + "\n";
	}

	private static String entryOf(int branch) {
		return "branch-" + branch + ".db";
	}

	/**
	 * Unpack an archive.
	 * @param file the archive
	 * @param directory an empty directory for its files
	 * @return the content
	 * @throws IOException if it is damaged or incomplete, or has a later format
	 */
	public static BranchArchive unpack(Path file, Path directory) throws IOException {
		try (ZipFile zip = new ZipFile(file.toFile())) {
			Properties description = new Properties();
			try (InputStream in = extract(zip, DESCRIPTION, directory).input()) {
				description.load(in);
			}
			if (!FORMAT.equals(description.getProperty("format"))) {
				throw new IOException("The file " + file + " has format " + description.getProperty("format")
						+ ", but this release reads format " + FORMAT + ": use the release that has written it");
			}
			SortedMap<Integer, CheckedFile> branches = new TreeMap<>();
			for (String number : description.getProperty("branches", "").split(" ")) {
				if (!number.isEmpty()) {
					branches.put(Integer.valueOf(number), extract(zip, entryOf(Integer.parseInt(number)), directory));
				}
			}
			boolean withRegistry = Boolean.parseBoolean(description.getProperty("registry"));
			return new BranchArchive(description.getProperty("sha256", ""), description.getProperty("commit", ""),
					withRegistry ? extract(zip, REGISTRY, directory) : null, branches);
		}
		catch (ZipException | IllegalArgumentException ex) {
			throw new IOException("The file " + file + " is damaged: " + ex.getMessage(), ex);
		}
	}

	private static CheckedFile extract(ZipFile zip, String name, Path directory) throws IOException {
		ZipEntry entry = zip.getEntry(name);
		if (entry == null) {
			throw new ZipException("it lacks " + name);
		}
		CheckedFile file = CheckedFile.create(directory.resolve(name));
		try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32());
				OutputStream out = file.output()) {
			in.transferTo(out);
			if (in.getChecksum().getValue() != entry.getCrc()) {
				throw new ZipException(name + " has a wrong checksum");
			}
		}
		return file;
	}

}
