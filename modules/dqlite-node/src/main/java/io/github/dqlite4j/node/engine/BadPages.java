package io.github.dqlite4j.node.engine;

import java.util.ArrayList;
import java.util.List;

import com.sun.jna.Native;
import org.jspecify.annotations.Nullable;

/**
 * The pages that a node of the engine can't read from its disk. Thread-safe.
 */
public final class BadPages {

	private static final int PAGE_SIZE = 4096;

	private static final int LONGEST_NAME = 1024;

	private final @Nullable EngineMending functions;

	private final NativeNode node;

	/**
	 * Create the view of a node.
	 * @param engine its engine
	 * @param node the node
	 */
	public BadPages(Engine engine, NativeNode node) {
		this.functions = engine.mending();
		this.node = node;
	}

	/**
	 * Return the pages that the node wants from other members.
	 * @return none while it looks at the last offers, or if it is closed
	 */
	public List<Page> list() {
		EngineMending mending = this.functions;
		List<Page> pages = new ArrayList<>();
		byte[] name = new byte[LONGEST_NAME];
		while (mending != null) {
			int number = this.node
				.callUnlessClosed((handle) -> mending.dqlite_node_bad_page(handle, pages.size(), name, name.length))
				.orElse(0);
			if (number == 0) {
				break;
			}
			pages.add(new Page(Native.toString(name, "UTF-8"), number));
		}
		return pages;
	}

	/**
	 * Give the node a page of another member. It only takes what has the right checksum.
	 * @param page which one
	 * @param applied the last entry that this member has applied
	 * @param content the page
	 */
	public void offer(Page page, long applied, byte[] content) {
		EngineMending mending = this.functions;
		if (mending != null && content.length == PAGE_SIZE) {
			this.node.callUnlessClosed((handle) -> {
				mending.dqlite_node_offer_page(handle, page.database(), page.number(), applied, content);
				return 0;
			});
		}
	}

	/**
	 * A page of a database.
	 *
	 * @param database the name of that
	 * @param number its number, from 1
	 */
	public record Page(String database, int number) {
	}

}
