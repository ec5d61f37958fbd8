package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.ConvertedString;
import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;
import org.jspecify.annotations.Nullable;

/**
 * The values for which a statement is translated, and what the rules have asked about
 * them. The translation serves all later values that would give the same answers.
 */
public final class Arguments {

	private final Kind[] kinds;

	private final @Nullable Kind[] usedKinds;

	private final @Nullable Object[] values;

	private final List<ConvertedString> converted;

	private final List<OtherSpellings.Assumption> assumptions = new ArrayList<>();

	/**
	 * Create the arguments of a statement.
	 * @param kinds the type of each parameter
	 * @param values the values, of which there may be fewer
	 * @param converted the parameters whose values were made of texts
	 */
	public Arguments(Kind[] kinds, @Nullable Object[] values, List<ConvertedString> converted) {
		this.converted = converted;
		this.kinds = kinds;
		this.usedKinds = new Kind[kinds.length];
		this.values = values;
	}

	/**
	 * Return the arguments of SQL without parameters.
	 */
	public static Arguments none() {
		return new Arguments(new Kind[0], new Object[0], List.of());
	}

	public List<ConvertedString> converted() {
		return this.converted;
	}

	public int count() {
		return this.kinds.length;
	}

	/**
	 * Like {@link #kindOf}, for a check on which the SQL does not depend.
	 */
	public Kind boundKind(int parameter) {
		return (parameter <= this.kinds.length) ? this.kinds[parameter - 1] : Kind.UNKNOWN;
	}

	/**
	 * Return whether a parameter is a text in another spelling than a column of a kind
	 * stores.
	 */
	public boolean isOtherSpelling(int parameter, Kind kind) {
		if (parameter > this.values.length) {
			return false;
		}
		boolean other = OtherSpellings.isOther(this.values[parameter - 1], kind);
		this.assumptions.add(new OtherSpellings.Assumption(parameter, kind, 0, other));
		return other;
	}

	/**
	 * Return whether a parameter that begins a pattern gives it a prefix.
	 */
	public boolean hasPrefix(int parameter) {
		boolean lacks = parameter <= this.values.length && LikePatterns.lacksPrefix(this.values[parameter - 1]);
		this.assumptions.add(new OtherSpellings.Assumption(parameter, null, 0, lacks));
		return !lacks;
	}

	/**
	 * Return whether a literal or parameter does not fill a {@code CHAR(n)}.
	 */
	public boolean leavesBlanks(Value.Known known, int width) {
		if (known.parameter() == 0 || known.parameter() > this.values.length) {
			return OtherSpellings.leavesBlanks(known.literal(), width);
		}
		boolean leaves = OtherSpellings.leavesBlanks(this.values[known.parameter() - 1], width);
		this.assumptions.add(new OtherSpellings.Assumption(known.parameter(), Kind.TEXT, width, leaves));
		return leaves;
	}

	public List<OtherSpellings.Assumption> assumptions() {
		return this.assumptions.stream().distinct().toList();
	}

	public Kind kindOf(int parameter) {
		this.usedKinds[parameter - 1] = this.kinds[parameter - 1];
		return this.kinds[parameter - 1];
	}

	public @Nullable Kind[] usedKinds() {
		return this.usedKinds;
	}

}
