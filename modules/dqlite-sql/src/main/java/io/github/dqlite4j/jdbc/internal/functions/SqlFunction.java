package io.github.dqlite4j.jdbc.internal.functions;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Volatility;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link FunctionTable} or the {@link OperatorTable}.
 */
public final class SqlFunction {

	private final String declaration;

	private final List<Trait> traits;

	private final @Nullable Function<List<String>, String> body;

	/** Parsed at the first use, as most programs call few functions. */
	private volatile @Nullable List<Signature> signatures;

	/**
	 * Create an entry.
	 * @param declaration its {@link Signature}s, separated by {@code |}
	 */
	SqlFunction(String declaration, @Nullable Function<List<String>, String> body, Trait... traits) {
		this.declaration = declaration;
		this.body = body;
		this.traits = List.of(traits);
	}

	/**
	 * Return its overloads. Of those that fit equally well, the first counts.
	 */
	public List<Signature> signatures() {
		List<Signature> parsed = this.signatures;
		if (parsed == null) {
			List<Signature> all = new ArrayList<>();
			for (String text : this.declaration.split("\\|")) {
				all.add(Signature.parse(text.strip()));
			}
			parsed = List.copyOf(all);
			this.signatures = parsed;
		}
		return parsed;
	}

	/**
	 * Return whether it has a trait.
	 */
	public boolean is(Trait trait) {
		return this.traits.contains(trait);
	}

	/**
	 * Return how many arguments it needs.
	 */
	public int least() {
		int least = Integer.MAX_VALUE;
		for (Signature signature : signatures()) {
			least = Math.min(least, signature.least());
		}
		return least;
	}

	/**
	 * Return how many arguments it takes.
	 */
	public int most() {
		int most = 0;
		for (Signature signature : signatures()) {
			most = Math.max(most, signature.most());
		}
		return most;
	}

	/**
	 * Return whether the entry has the SQL that replaces a call.
	 */
	public boolean hasSql() {
		return this.body != null;
	}

	/**
	 * Return the SQL that replaces a call, in what any SQLite has.
	 * @param arguments their SQL. Where the first signature has {@code text} it is a
	 * text, and for {@code date} and {@code time} a local timestamp
	 */
	public String sql(List<String> arguments) {
		return Objects.requireNonNull(this.body).apply(arguments);
	}

	boolean aggregates(int arguments) {
		return is(Trait.AGGREGATE) || arguments == 1 && is(Trait.AGGREGATE_OF_ONE);
	}

	Volatility volatility() {
		return is(Trait.VOLATILE) ? Volatility.VOLATILE : is(Trait.STABLE) ? Volatility.STABLE : Volatility.IMMUTABLE;
	}

	/**
	 * Choose the overload that fits best. With an operand of unknown type, any that fits
	 * may be meant.
	 */
	Resolution resolve(List<Operand> operands) {
		boolean unknown = false;
		for (Operand operand : operands) {
			unknown |= operand.kind() == Kind.UNKNOWN;
		}
		SqlType type = null;
		Match match = Match.NONE;
		int best = TypePattern.NO_FIT;
		for (Signature signature : signatures()) {
			int score = signature.score(operands);
			SqlType result = (score > best) ? signature.resultFor(operands) : null;
			if (result != null && unknown) {
				type = either(type, result);
				match = Match.UNKNOWN;
			}
			else if (result != null) {
				best = score;
				type = result;
				match = (signature.extension() || is(Trait.EXTENSION) || is(Trait.SQLITE)) ? Match.EXTENSION
						: Match.POSTGRESQL;
			}
		}
		if (type == null) {
			boolean bytes = !operands.isEmpty() && operands.get(0).kind() == Kind.BYTEA
					&& signatures().stream().anyMatch((signature) -> signature.result() == TypePattern.BYTEA);
			type = bytes ? TypePattern.BYTEA.type() : usualResult();
		}
		if (is(Trait.NEEDS_TYPE) && match == Match.POSTGRESQL && lacksType(operands)) {
			match = Match.NONE;
		}
		return new Resolution(type, match, volatility(), aggregates(operands.size()));
	}

	/**
	 * Return whether only literals in quotes could tell the type. In a window function,
	 * the second operand is a position.
	 */
	private boolean lacksType(List<Operand> operands) {
		for (int i = 0; i < operands.size(); i++) {
			Operand operand = operands.get(i);
			if (!(operand.origin() == Operand.Origin.LITERAL && operand.kind() == Kind.TEXT)
					&& !(i == 1 && is(Trait.WINDOW))) {
				return false;
			}
		}
		return operands.size() < 3;
	}

	/**
	 * Return what it gives for any operands: {@code length(42)} fits no signature, but is
	 * an integer.
	 */
	public SqlType usualResult() {
		SqlType type = null;
		for (Signature signature : signatures()) {
			type = either(type,
					(signature.result() == TypePattern.NUMBER) ? SqlType.UNKNOWN : signature.result().type());
		}
		return Objects.requireNonNull(type);
	}

	/**
	 * A function of texts or bytes takes every other value for a text.
	 */
	private static SqlType either(@Nullable SqlType first, SqlType second) {
		if (first == null || first.equals(second)) {
			return second;
		}
		return (first.kind() == Kind.TEXT && second.kind() == Kind.BYTEA) ? first : SqlType.UNKNOWN;
	}

	/**
	 * What sets a function apart from a plain calculation that PostgreSQL has too.
	 */
	public enum Trait {

		/** It makes one value of many rows. */
		AGGREGATE,

		/** It is an aggregate only if it has one argument, like {@code max}. */
		AGGREGATE_OF_ONE,

		/** It needs OVER. */
		WINDOW,

		/** It returns rows. */
		SET_RETURNING,

		/** It reads the current match of a full-text search. */
		FULL_TEXT,

		/** PostgreSQL can't choose a type for literals alone, as in {@code '1' * '2'}. */
		NEEDS_TYPE,

		/** It can read the clock or a setting. */
		STABLE,

		/** It can give another value each time. */
		VOLATILE,

		/**
		 * The C library calculates it: {@code log10(0.137)} ends in another digit with
		 * musl than with glibc.
		 */
		PLATFORM_DEPENDENT,

		/**
		 * Its SQL is a subquery, which a CHECK, a generated column or an index can't
		 * store.
		 */
		SUBQUERY,

		/** PostgreSQL lacks it. */
		EXTENSION,

		/**
		 * PostgreSQL lacks it, and SQLite's rules also apply to its result:
		 * {@code unixepoch() * 0.5} is no decimal.
		 */
		SQLITE,

		/**
		 * SQLite's rules apply to its result in definitions, whose stored text must not
		 * change.
		 */
		UNTYPED_IN_DDL

	}

}
