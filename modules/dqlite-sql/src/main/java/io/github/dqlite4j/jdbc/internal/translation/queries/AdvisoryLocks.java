package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.Set;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * Translates {@code pg_advisory_xact_lock} and its like. With row locks,
 * {@code pg_advisory_xact_lock(hashtext(?))} becomes a call of {@code dqlite_lock_key}.
 * Otherwise the statement takes the whole lock, which covers all keys.
 *
 * @param context the statement
 * @param expressions translates the keys
 */
record AdvisoryLocks(Context context, Expressions expressions) {

	private static final Set<String> HASHES = Set.of("HASHTEXT", "HASHTEXTEXTENDED");

	static boolean occurIn(Expression expression) {
		return expression.walk()
			.stream()
			.anyMatch((part) -> part instanceof Expression.Call call && SqlParser.isAdvisoryLock(call.name()));
	}

	/**
	 * Return the value of a lock or of a hash in its key, or {@code null} for another
	 * call.
	 */
	@Nullable Value translate(Expression.Call call) throws SQLException {
		if (HASHES.contains(call.name()) && this.context.locks().isInKey()) {
			StringJoiner hash = new StringJoiner(", ", "dqlite_hash_key(", ")");
			for (Value argument : this.expressions.of(call.arguments())) {
				hash.add(argument.sql());
			}
			return Value.of(hash.toString(), Kind.INTEGER);
		}
		boolean tries = call.name().startsWith("PG_TRY_");
		if (!SqlParser.isAdvisoryLock(call.name())
				|| tries && !this.context.namesLocks() && !this.context.isDefinition()) {
			return null;
		}
		Target.Use use = this.context.target().use();
		if (this.context.isInSchema() && !this.context.isTrigger() && use != Target.Use.VIEW
				&& use != Target.Use.TRIGGER) {
			throw Unsupported.of("An advisory lock in a table or an index", "Take it in a trigger");
		}
		this.context.locks().noteAdvisoryLock();
		String keys = this.context.namesLocks() ? keys(call) : null;
		if (keys == null) {
			this.context.locks().requireWhole("An advisory lock whose key the driver can't calculate");
			return tries ? Value.of("1", Kind.BOOLEAN) : Value.of("''", Kind.TEXT);
		}
		String lock = "dqlite_lock_key('%s', '%s', %s)".formatted(call.name().endsWith("_SHARED") ? "SHARE" : "UPDATE",
				tries ? "SKIP LOCKED" : "WAIT", keys);
		return tries ? Value.of(lock, Kind.BOOLEAN) : Value.of("substr(" + lock + ", 2)", Kind.TEXT);
	}

	private @Nullable String keys(Expression.Call call) {
		if (call.arguments().isEmpty() || call.arguments().size() > 2
				|| !call.arguments().stream().flatMap((key) -> key.walk().stream()).allMatch(AdvisoryLocks::isKnown)) {
			return null;
		}
		this.context.locks().setInKey(true);
		try {
			StringJoiner keys = new StringJoiner(", ");
			for (Value key : this.expressions.of(call.arguments())) {
				keys.add((key.is(Kind.INTEGER) ? key : Casts.exactCast(this.context, key, "bigint")).sql());
			}
			return keys.toString();
		}
		catch (SQLException ex) {
			// the whole lock needs no key
			return null;
		}
		finally {
			this.context.locks().setInKey(false);
		}
	}

	private static boolean isKnown(Expression part) {
		return !(part instanceof Expression.Call call) || call.castType() != null || HASHES.contains(call.name())
				|| Signatures.function(call.name()) != null;
	}

}
