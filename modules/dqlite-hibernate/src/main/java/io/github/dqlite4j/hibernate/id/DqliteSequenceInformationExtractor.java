package io.github.dqlite4j.hibernate.id;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import org.hibernate.boot.model.naming.Identifier;
import org.hibernate.boot.model.relational.QualifiedSequenceName;
import org.hibernate.tool.schema.extract.internal.SequenceInformationImpl;
import org.hibernate.tool.schema.extract.spi.ExtractionContext;
import org.hibernate.tool.schema.extract.spi.SequenceInformation;
import org.hibernate.tool.schema.extract.spi.SequenceInformationExtractor;

/**
 * Lists the existing sequences for {@code update} and {@code validate}. The table with
 * their definitions is created with the first sequence.
 */
public final class DqliteSequenceInformationExtractor implements SequenceInformationExtractor {

	/**
	 * The singleton.
	 */
	public static final SequenceInformationExtractor INSTANCE = new DqliteSequenceInformationExtractor();

	private static final String TABLE = "select 1 from sqlite_schema where name = 'dqlite_sequence'";

	private static final String SEQUENCES = """
			select name, start_value, minimum_value, maximum_value, increment_by
			from main.dqlite_sequence""";

	/**
	 * The counters of serial columns, by the names that PostgreSQL gives their sequences.
	 */
	private static final String COUNTERS = """
			select t.name || '_' || c.name || '_seq', 1, 1, 9223372036854775807, 1
			from sqlite_schema t cross join pragma_table_info(t.name) c
			where t.type = 'table' and instr(upper(t.sql), 'AUTOINCREMENT') and c.pk""";

	private DqliteSequenceInformationExtractor() {
	}

	@Override
	public Iterable<SequenceInformation> extractMetadata(ExtractionContext context) throws SQLException {
		boolean any = context.getQueryResults(TABLE, null, ResultSet::next);
		// a sequence hides the counter of the same name
		String query = any ? SEQUENCES + " union all " + COUNTERS
				+ " and t.name || '_' || c.name || '_seq' collate nocase not in (select name from main.dqlite_sequence)"
				: COUNTERS;
		return context.getQueryResults(query, null, DqliteSequenceInformationExtractor::read);
	}

	private static List<SequenceInformation> read(ResultSet rows) throws SQLException {
		List<SequenceInformation> sequences = new ArrayList<>();
		while (rows.next()) {
			QualifiedSequenceName name = new QualifiedSequenceName(null, null,
					Identifier.toIdentifier(rows.getString(1)));
			sequences.add(new SequenceInformationImpl(name, rows.getLong(2), rows.getLong(3), rows.getLong(4),
					rows.getLong(5)));
		}
		// ORDER BY would warn the application of the order of texts
		sequences.sort(Comparator.comparing((sequence) -> sequence.getSequenceName().getSequenceName().getText()));
		return sequences;
	}

}
