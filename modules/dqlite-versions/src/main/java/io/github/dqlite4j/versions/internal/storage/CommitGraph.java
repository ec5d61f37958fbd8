package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parents of commits.
 *
 * @param parents the hashes of the parents by the hash of the commit
 * @param points the last point of each commit whose state was in the database
 */
public record CommitGraph(Map<String, List<String>> parents, Map<String, Long> points) {

	/**
	 * Return the last commit of the database.
	 */
	public String head() {
		return Collections.max(this.points.entrySet(), Map.Entry.comparingByValue()).getKey();
	}

	/**
	 * Return this graph with the commits of another database added.
	 */
	public CommitGraph with(CommitGraph other) {
		Map<String, List<String>> all = new HashMap<>(this.parents);
		all.putAll(other.parents);
		return new CommitGraph(all, this.points);
	}

	/**
	 * Return a commit and all that it is based on.
	 */
	public Set<String> ancestors(String commit) {
		Set<String> found = new HashSet<>();
		Deque<String> open = new ArrayDeque<>(List.of(commit));
		while (!open.isEmpty()) {
			String next = open.pop();
			if (found.add(next)) {
				this.parents.getOrDefault(next, List.of()).forEach(open::push);
			}
		}
		return found;
	}

	/**
	 * Return those of some commits whose states have followed another commit in the
	 * database, in order.
	 */
	public List<String> statesAfter(String commit, Set<String> commits) {
		return commits.stream()
			.filter((each) -> this.points.containsKey(each) && ancestors(each).contains(commit))
			.sorted(Comparator.comparing(this.points::get))
			.toList();
	}

	/**
	 * Return the merges in which a commit is the other branch.
	 */
	public List<String> mergesOf(String commit) {
		return this.parents.entrySet()
			.stream()
			.filter((merge) -> merge.getValue().lastIndexOf(commit) == 1)
			.map(Map.Entry::getKey)
			.toList();
	}

	/**
	 * Return whether this graph has all commits that are needed to find the merge bases
	 * of two commits: the bases, and those that only one of the two is based on. Several
	 * merge bases have further ones.
	 */
	public boolean isSufficient(String one, String other) {
		Set<String> needed = ancestors(one);
		Set<String> others = ancestors(other);
		Set<String> shared = new HashSet<>(needed);
		shared.retainAll(others);
		needed.addAll(others);
		needed.removeAll(shared);
		Set<String> bases = bases(one, other);
		needed.addAll(bases);
		return bases.size() == 1 && this.parents.keySet().containsAll(needed);
	}

	/**
	 * Return the merge bases of a merge of some commits, and another commit. If there are
	 * several, these are merged first, so the result contains their merge bases, too.
	 */
	public Set<String> allBases(Collection<String> merged, String other) {
		List<String> bases = List.copyOf(bases(merged, other));
		Set<String> all = new HashSet<>(bases);
		for (int i = 1; i < bases.size(); i++) {
			all.addAll(allBases(bases.subList(0, i), bases.get(i)));
		}
		return all;
	}

	/**
	 * Return the merge bases of two commits. There are several if two branches were
	 * merged into each other at the same time.
	 */
	public Set<String> bases(String one, String other) {
		return bases(List.of(one), other);
	}

	/**
	 * Return the merge bases of a merge of some commits, and another commit.
	 */
	public Set<String> bases(Collection<String> merged, String other) {
		Set<String> shared = new HashSet<>();
		merged.forEach((commit) -> shared.addAll(ancestors(commit)));
		shared.retainAll(ancestors(other));
		Set<String> bases = new LinkedHashSet<>(shared);
		// ancestors of a shared commit are shared too
		shared.forEach((commit) -> bases.removeAll(this.parents.getOrDefault(commit, List.of())));
		return bases;
	}

}
