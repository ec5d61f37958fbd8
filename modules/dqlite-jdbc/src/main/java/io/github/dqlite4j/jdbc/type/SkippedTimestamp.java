package io.github.dqlite4j.jdbc.type;

import java.sql.Timestamp;
import java.time.LocalDateTime;

/**
 * A local time that the zone of the JVM skips, such as 02:30 when summer time begins. It
 * equals the {@link Timestamp} of 03:30, which PostgreSQL's driver returns. But it still
 * converts to 02:30, or an entity that gets its {@link LocalDateTime} from
 * {@code getObject} would change the row when it is saved again.
 */
final class SkippedTimestamp extends Timestamp {

	private static final long serialVersionUID = 1L;

	private final LocalDateTime stored;

	SkippedTimestamp(LocalDateTime stored) {
		super(Timestamp.valueOf(stored).getTime());
		setNanos(stored.getNano());
		this.stored = stored;
	}

	@Override
	public LocalDateTime toLocalDateTime() {
		// a setter may have changed it
		return equals(Timestamp.valueOf(this.stored)) ? this.stored : super.toLocalDateTime();
	}

}
