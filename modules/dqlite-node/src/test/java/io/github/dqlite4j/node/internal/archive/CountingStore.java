package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.ObjLongConsumer;

import io.github.dqlite4j.node.archive.ArchiveStore;

/**
 * A store in memory that counts requests as S3 does, with 1,000 names in each listing.
 */
final class CountingStore implements ArchiveStore {

	final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();

	final Map<String, Integer> requests = new ConcurrentHashMap<>();

	/** Runs before each request, and again after a change. */
	volatile Hook hook = (request) -> {
	};

	@Override
	public void put(String name, Path file) throws IOException {
		count("put");
		this.objects.put(name, Files.readAllBytes(file));
		this.hook.run("put");
	}

	@Override
	public void get(String name, Path file) throws IOException {
		count("get");
		byte[] content = this.objects.get(name);
		if (content == null) {
			throw new NoSuchFileException(name);
		}
		Files.write(file, content);
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		count("list");
		String prefix = folder.isEmpty() ? "" : folder + "/";
		int names = 0;
		for (Map.Entry<String, byte[]> object : this.objects.subMap(prefix + after, prefix + "~").entrySet()) {
			if (++names % 1000 == 0) {
				count("list");
			}
			String name = object.getKey().substring(prefix.length());
			if (name.indexOf('/') < 0) {
				each.accept(name, object.getValue().length);
			}
		}
	}

	@Override
	public void delete(String name) throws IOException {
		count("delete");
		this.objects.remove(name);
		this.hook.run("delete");
	}

	private void count(String request) throws IOException {
		this.requests.merge(request, 1, Integer::sum);
		this.hook.run(request);
	}

	interface Hook {

		void run(String request) throws IOException;

	}

}
