package io.github.dqlite4j.chaos.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Access.Append;
import io.github.dqlite4j.chaos.check.Access.Read;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions that append unique elements to lists and read them, like the
 * list-append test of Elle. The order of the elements in a list shows the order of the
 * writes.
 * <p>
 * Without violations, the history is strictly serializable: there is an order of all
 * transactions in which each of them, run alone, would have read the same, and comes
 * after all that had ended before it began. This includes the reads of transactions in
 * doubt that were applied. A {@link Transaction.Glance} counts as a transaction of its
 * own. So does each {@link Transaction.Answer}, also that of a transaction which has
 * failed or was rolled back.
 */
public final class AppendChecker {

	private final Map<Integer, List<Long>> last;

	private final Map<Append, Operation<Transaction>> writers = new HashMap<>();

	private final List<Violation> violations = new ArrayList<>();

	private AppendChecker(List<Operation<Transaction>> history, Map<Integer, List<Long>> last) {
		this.last = last;
		for (Operation<Transaction> operation : history) {
			for (Access access : operation.value().accesses()) {
				if (access instanceof Append append) {
					this.writers.put(append, operation);
				}
			}
		}
	}

	/**
	 * Check a history.
	 * @param history the transactions
	 * @param last the final content of the lists
	 * @return the violations
	 */
	public static List<Violation> check(List<Operation<Transaction>> history, Map<Integer, List<Long>> last) {
		AppendChecker checker = new AppendChecker(history, last);
		checker.checkLists();
		history.forEach(checker::checkPresence);
		List<Operation<Transaction>> ordered = Stream
			.concat(history.stream().filter(checker::counts).flatMap(AppendChecker::afterItsGlances),
					history.stream().flatMap(AppendChecker::answers))
			.toList();
		ordered.forEach(checker::checkReads);
		checker.checkCycles(ordered);
		return checker.violations;
	}

	/**
	 * Return the answers as reads of what others have written. They have no start,
	 * because a former leader may give old rows to a writer that then can't commit.
	 */
	private static Stream<Operation<Transaction>> answers(Operation<Transaction> operation) {
		List<Append> own = appends(operation);
		String client = operation.client() + ", an answer in a transaction that ended as " + operation.outcome();
		return operation.value().answers().stream().map((answer) -> {
			int list = answer.read().list();
			Read ofOthers = new Read(list,
					answer.read()
						.elements()
						.stream()
						.filter((element) -> !own.contains(new Append(list, element)))
						.toList());
			return new Operation<>(client, Long.MIN_VALUE, answer.end(), Outcome.OK,
					new Transaction(List.of(ofOthers)));
		});
	}

	private static Stream<Operation<Transaction>> afterItsGlances(Operation<Transaction> operation) {
		Outcome outcome = operation.outcome();
		return Stream.concat(operation.value()
			.glances()
			.stream()
			.map((glance) -> new Operation<>(operation.client(), glance.start(), operation.end(), outcome,
					new Transaction(List.of(glance.read())))),
				Stream.of(operation));
	}

	/**
	 * Return whether a transaction has a place in the serial order.
	 */
	private boolean counts(Operation<Transaction> operation) {
		return operation.outcome().isRequired()
				|| (operation.outcome().isAllowed() && appends(operation).stream().anyMatch(this::isThere));
	}

	private void checkLists() {
		this.last.forEach((list, elements) -> checkElements(list, elements, "the final state"));
	}

	/**
	 * Check that every element was appended once, by a transaction that may have been
	 * applied.
	 */
	private void checkElements(int list, List<Long> elements, Object where) {
		Set<Long> seen = new HashSet<>();
		for (Long element : elements) {
			if (!seen.add(element)) {
				add(Anomaly.DOUBLED, "element %d of list %d in %s", element, list, where);
			}
			Operation<Transaction> writer = this.writers.get(new Append(list, element));
			if (writer == null) {
				add(Anomaly.OUT_OF_THIN_AIR, "element %d of list %d in %s", element, list, where);
			}
			else if (!writer.outcome().isAllowed()) {
				add(Anomaly.FAILED_BUT_APPLIED, "element %d of list %d in %s, of %s", element, list, where, writer);
			}
		}
	}

	private void checkPresence(Operation<Transaction> operation) {
		List<Append> appends = appends(operation);
		long present = appends.stream().filter(this::isThere).count();
		if (present > 0 && present < appends.size()) {
			add(Anomaly.TORN, "only %d elements of %s were applied", present, operation);
		}
		else if (present < appends.size() && operation.outcome().isRequired()) {
			add(Anomaly.LOST, "%s", operation);
		}
	}

	private static List<Append> appends(Operation<Transaction> operation) {
		return operation.value().accesses().stream().filter(Append.class::isInstance).map(Append.class::cast).toList();
	}

	private boolean isThere(Append append) {
		return this.last.getOrDefault(append.list(), List.of()).contains(append.element());
	}

	private void checkReads(Operation<Transaction> operation) {
		Map<Integer, List<Long>> known = new HashMap<>();
		Map<Integer, List<Long>> own = new HashMap<>();
		for (Access access : operation.value().accesses()) {
			if (access instanceof Append append) {
				own.computeIfAbsent(append.list(), (list) -> new ArrayList<>()).add(append.element());
				known.computeIfPresent(append.list(), (list, elements) -> plus(elements, append.element()));
			}
			else if (access instanceof Read read) {
				List<Long> before = known.put(read.list(), read.elements());
				List<Long> appended = own.getOrDefault(read.list(), List.of());
				if ((before != null) ? !before.equals(read.elements()) : !endsWith(read.elements(), appended)) {
					add(Anomaly.UNSTABLE_SNAPSHOT, "%s in %s", read, operation);
				}
				else if (before == null) {
					int others = read.elements().size() - appended.size();
					checkRead(read.list(), read.elements().subList(0, others), operation);
				}
			}
		}
	}

	private static List<Long> plus(List<Long> elements, Long element) {
		List<Long> longer = new ArrayList<>(elements);
		longer.add(element);
		return longer;
	}

	private static boolean endsWith(List<Long> elements, List<Long> end) {
		int from = elements.size() - end.size();
		return from >= 0 && elements.subList(from, elements.size()).equals(end);
	}

	/**
	 * Check what a transaction has read from others.
	 */
	private void checkRead(int list, List<Long> elements, Operation<Transaction> operation) {
		checkElements(list, elements, operation);
		List<Long> order = this.last.getOrDefault(list, List.of());
		if (Collections.indexOfSubList(order, elements) != 0) {
			add(order.containsAll(elements) ? Anomaly.CONTRADICTING_ORDERS : Anomaly.READ_BUT_LOST,
					"the final state of list %d is %s, but it was %s in %s", list, order, elements, operation);
		}
		if (!elements.isEmpty()) {
			Append newest = new Append(list, elements.get(elements.size() - 1));
			Operation<Transaction> writer = this.writers.get(newest);
			if (writer != null && !newest.equals(lastAppend(writer, list))) {
				add(Anomaly.INTERMEDIATE_READ, "%s has read %s, but not all elements of %s", operation, newest, writer);
			}
		}
	}

	private static @Nullable Append lastAppend(Operation<Transaction> writer, int list) {
		return appends(writer).stream()
			.filter((append) -> append.list() == list)
			.reduce((before, after) -> after)
			.orElse(null);
	}

	/**
	 * A cycle is a stale read if there is none once readers may come earlier than they
	 * began.
	 */
	private void checkCycles(List<Operation<Transaction>> ordered) {
		List<Cycle> cycles = TransactionGraph.of(ordered, this.last, (operation) -> true).cycles();
		if (cycles.isEmpty()) {
			return;
		}
		List<Cycle> worse = TransactionGraph.of(ordered, this.last, (operation) -> operation.value().isUpdate())
			.cycles();
		for (Cycle cycle : worse.isEmpty() ? cycles : worse) {
			add(worse.isEmpty() ? Anomaly.STALE_READ : Anomaly.CYCLE, "%s", cycle.describe(ordered));
		}
	}

	private void add(Anomaly anomaly, String format, Object... arguments) {
		this.violations.add(new Violation(anomaly, String.format(format, arguments)));
	}

	/**
	 * Return what a transaction has read from the lists before it wrote to them.
	 */
	static Map<Integer, Integer> versionsSeen(Transaction transaction) {
		Map<Integer, Integer> versions = new LinkedHashMap<>();
		Map<Integer, Integer> own = new HashMap<>();
		for (Access access : transaction.accesses()) {
			if (access instanceof Append append) {
				own.merge(append.list(), 1, Integer::sum);
			}
			else if (access instanceof Read read) {
				versions.putIfAbsent(read.list(), read.elements().size() - own.getOrDefault(read.list(), 0));
			}
		}
		return versions;
	}

}
