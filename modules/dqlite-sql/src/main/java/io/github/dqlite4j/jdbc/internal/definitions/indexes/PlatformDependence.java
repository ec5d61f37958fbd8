package io.github.dqlite4j.jdbc.internal.definitions.indexes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of an index whose entries another node may calculate differently: one on
 * {@code log10(f)}, or on a virtual column that is generated with it.
 */
final class PlatformDependence {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private PlatformDependence() {
	}

	static void warnOf(Statement.Index index, TableDefinition table) {
		List<TableDefinition.Column> virtual = new ArrayList<>(table.columns());
		virtual.removeIf((column) -> column.generated() == null
				|| column.constraints().stream().anyMatch((clause) -> clause.has(Constraint.Option.Kind.STORED)));
		Deque<Expression> open = new ArrayDeque<>(index.terms());
		Stream.ofNullable(index.where()).forEach(open::add);
		while (!open.isEmpty()) {
			Expression part = open.pop();
			if (part instanceof Expression.Call call && Signatures.has(call.name(), Trait.PLATFORM_DEPENDENT)) {
				logger.warn(
						"The last digit of {}() depends on the C library and the processor. If the nodes differ in these, "
								+ "the index {} can miss rows. Index a STORED generated column instead",
						call.name().toLowerCase(Locale.ROOT), (index.name() + " on " + index.table()).strip());
				return;
			}
			open.addAll((part instanceof DialectExpression.Typed cast) ? List.of(cast.operand())
					: Expression.operands(part));
			for (TableDefinition.Column column : List.copyOf(virtual)) {
				if (part instanceof Expression.Name name && name.name().equalsIgnoreCase(column.name())) {
					virtual.remove(column);
					open.add(Objects.requireNonNull(column.generated()));
				}
			}
		}
	}

}
