package io.github.dqlite4j.node.internal.engine;

import java.util.ArrayList;
import java.util.List;

import com.sun.jna.Native;
import io.github.dqlite4j.node.internal.engine.NativeNode.BadPage;
import org.jspecify.annotations.Nullable;

/**
 * The pages that a node of the engine can't read from its disk. Thread-safe.
 */
final class BadPages {

	private static final int PAGE_SIZE = 4096;

	private static final int LONGEST_NAME = 1024;

	private final @Nullable EngineMending functions;

	private final NativeNode node;

	BadPages(Engine engine, NativeNode node) {
		this.functions = engine.mending();
		this.node = node;
	}

	List<BadPage> list() {
		EngineMending mending = this.functions;
		List<BadPage> pages = new ArrayList<>();
		byte[] name = new byte[LONGEST_NAME];
		while (mending != null) {
			int number = this.node
				.callUnlessClosed((handle) -> mending.dqlite_node_bad_page(handle, pages.size(), name, name.length))
				.orElse(0);
			if (number == 0) {
				break;
			}
			pages.add(new BadPage(Native.toString(name, "UTF-8"), number));
		}
		return pages;
	}

	void offer(BadPage page, long applied, byte[] content) {
		EngineMending mending = this.functions;
		if (mending != null && content.length == PAGE_SIZE) {
			this.node.callUnlessClosed((handle) -> {
				mending.dqlite_node_offer_page(handle, page.database(), page.number(), applied, content);
				return 0;
			});
		}
	}

}
