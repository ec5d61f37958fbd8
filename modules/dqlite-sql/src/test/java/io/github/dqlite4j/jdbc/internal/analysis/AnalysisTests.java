package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What the analysis finds for the first result column of a query.
 */
class AnalysisTests {

	private static final Map<String, String> SCHEMA = Map.of("t",
			"CREATE TABLE t (id int primary key, name text collate nocase, qty int, made timestamp)", "u",
			"CREATE TABLE u (id bigint, price numeric(8, 2))", "v",
			"CREATE VIEW v (n, luck) AS SELECT name, random() FROM t");

	private final Analysis analysis = new Analysis(new Schema());

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			select price from t, u                             ; u.price
			select x.id from t, u x                            ; u.id
			select id from t join u using (id)                 ; t.id
			select j.price from (t join u using (id)) j        ; u.price
			select a from (select qty a from t)                ; t.qty
			with t (qty) as (select price from u) select qty from t ; u.price
			select b.n from v a, v b                           ; t.name
			select other from t                                ; MISSING
			select other from t, json_each('[]')               ; UNCERTAIN
			""")
	void nameHasItsColumn(String sql, String expected) throws SQLException {
		Expression name = first(sql);
		Table.Column column = this.analysis.of(name).column();
		assertThat((column != null) ? column.fullName() : this.analysis.binding(name).toString()).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			select floor(qty) / 2 from t                       ; DOUBLE
			select (select qty * price from u) from t          ; DECIMAL
			select case when true then null else made end from t ; TIMESTAMP
			select a from (select 1 a union select price from u) ; DECIMAL
			with recursive r (n) as (select 1 union select n + 1 from r) select n from r ; INTEGER
			select current_date + ?1                           ; DATE
			select made - made from t                          ; INTERVAL
			select qty in (select id from u) from t            ; BOOLEAN
			""")
	void expressionHasItsType(String sql, Kind expected) throws SQLException {
		assertThat(this.analysis.of(first(sql)).type().kind()).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			select n from v                                    ; nocase ; []
			select cast(name as text) from t                   ; nocase ; []
			select name || 'collate random()' from t           ;        ; []
			select lower(name collate "C") from t              ; C      ; [COLLATE]
			select 1 + abs(random())                           ;        ; [VOLATILE]
			select (select max(luck) from v)                   ;        ; [VOLATILE, SUBQUERY]
			select max(qty, 1) from t                          ;        ; []
			select rank() over (order by max(qty)) from t      ;        ; [AGGREGATE, WINDOW]
			""")
	void expressionHasItsCollationAndTraits(String sql, String collation, String traits) throws SQLException {
		Facts facts = this.analysis.of(first(sql));
		assertThat(facts.collation()).isEqualTo(collation);
		assertThat(facts.traits()).hasToString(traits);
	}

	private Expression first(String sql) throws SQLException {
		Query query = (Query) StatementParser.parse(sql);
		this.analysis.add(query, Namespace.empty());
		return ((Query.Select) query.parts().get(0)).items().get(0).expression();
	}

	private static final class Schema implements Environment {

		@Override
		public Table find(String schema, String name) throws SQLException {
			return new Table(SCHEMA.get(name), List.of());
		}

		@Override
		public RowType supplied(Query.Source source, boolean inView) {
			return null;
		}

		@Override
		public Table declaredBy(Query query) {
			return null;
		}

		@Override
		public String nameOf(Query.Item item) {
			return (item.name() != null) ? item.name() : item.place().text();
		}

		@Override
		public Kind boundKind(int parameter) {
			return Kind.INTEGER;
		}

		@Override
		public boolean hasPostgresRules() {
			return true;
		}

		@Override
		public boolean checksStatement() {
			return false;
		}

	}

}
