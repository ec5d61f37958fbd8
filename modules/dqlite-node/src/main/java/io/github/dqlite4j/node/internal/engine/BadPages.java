package io.github.dqlite4j.node.internal.engine;

import java.util.ArrayList;
import java.util.List;

import com.sun.jna.Native;
import io.github.dqlite4j.node.internal.engine.NativeNode.BadPage;

/**
 * The pages that a node of the engine can't read from its disk. Thread-safe.
 */
final class BadPages {

	private static final int PAGE_SIZE = 4096;

	private static final int LONGEST_NAME = 1024;

	private final EngineLibrary library;

	private final NativeNode node;

	BadPages(EngineLibrary library, NativeNode node) {
		this.library = library;
		this.node = node;
	}

	List<BadPage> list() {
		List<BadPage> pages = new ArrayList<>();
		byte[] name = new byte[LONGEST_NAME];
		while (true) {
			int number = this.node
				.callUnlessClosed((node) -> this.library.dqlite_node_bad_page(node, pages.size(), name, name.length))
				.orElse(0);
			if (number == 0) {
				break;
			}
			pages.add(new BadPage(Native.toString(name, "UTF-8"), number));
		}
		return pages;
	}

	void offer(BadPage page, long applied, byte[] content) {
		if (content.length == PAGE_SIZE) {
			this.node.callUnlessClosed((handle) -> {
				this.library.dqlite_node_offer_page(handle, page.database(), page.number(), applied, content);
				return 0;
			});
		}
	}

}
