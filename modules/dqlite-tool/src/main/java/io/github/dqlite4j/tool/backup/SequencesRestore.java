package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.SequenceState;

/**
 * Restores sequences so that they continue after their last value in the backup.
 */
final class SequencesRestore {

	private SequencesRestore() {
	}

	/**
	 * Return whether a file is the one with the counters of a backup.
	 */
	static boolean hasOnlyCounters(SourceFile file) throws SQLException {
		return file.number("SELECT min(name GLOB 'counter_*' AND sql GLOB '* (value INTEGER PRIMARY KEY*')"
				+ " FROM sqlite_schema WHERE type = 'table'") == 1;
	}

	/**
	 * Return the statements that set the next value of each sequence.
	 * @param source the backup, or one of its branches
	 * @param counters the file with the counters of the backup
	 * @return the statements; empty if the backup contains no sequences
	 * @throws IOException if the file with the counters of the sequences is missing or
	 * incomplete
	 */
	static List<String> statements(SourceFile source, Path counters) throws IOException, SQLException {
		String remedy = "To restore it anyway, use --without-counters. The sequences then return no values until you run"
				+ " ALTER SEQUENCE ... RESTART WITH ... for each of them.";
		return states(source, counters, remedy).stream().map(SequenceState::restartStatement).toList();
	}

	static List<SequenceState> states(SourceFile source, Path counters, String remedy)
			throws IOException, SQLException {
		long count = source.hasTable("dqlite_sequence") ? source.number("SELECT count(*) FROM dqlite_sequence") : 0;
		if (count == 0) {
			return List.of();
		}
		if (!Files.exists(counters)) {
			throw new IOException("The file " + source.path() + " has " + count
					+ " sequences, but the file with their counters, " + counters + ", is missing. " + remedy);
		}
		List<SequenceState> states = new ArrayList<>();
		try (SourceFile file = SourceFile.open(counters);
				Statement statement = source.connection().createStatement();
				ResultSet rows = statement.executeQuery(SequenceDefinition.SELECT)) {
			while (rows.next()) {
				String table = "counter_" + rows.getString(2);
				if (!file.hasTable(table)) {
					throw new IOException("The file " + counters + " has no counter for the sequence '"
							+ rows.getString(1) + "': it does not belong to " + source.path() + ".");
				}
				SequenceDefinition sequence = new SequenceDefinition(rows.getString(1), rows.getString(2),
						rows.getLong(3), rows.getLong(4), rows.getLong(5), rows.getLong(6), rows.getLong(7),
						rows.getBoolean(8));
				OptionalLong last = (file.number("SELECT count(*) FROM " + table) == 0) ? OptionalLong.empty()
						: OptionalLong.of(file.number("SELECT max(value) FROM " + table));
				states.add(new SequenceState(sequence, last));
			}
		}
		return states;
	}

}
