package io.github.dqlite4j.jdbc.internal.translation.backend;

import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.values.Zones;

/**
 * The parameters of a translated statement: those of the application, and then those that
 * rules add, such as a converted value, the clock or the rules of a zone.
 * <p>
 * The schema has no parameters. There a constant is a literal, and our engine has the
 * zone and the clock of the connection that writes.
 */
public final class Slots {

	/**
	 * The parameter for the time of the transaction.
	 */
	public static final Slot CLOCK = new Slot(0, (none) -> null, null);

	/**
	 * The parameter for the time that a trigger sets in an update.
	 */
	public static final Slot STATEMENT_CLOCK = new Slot(0, null, null);

	/**
	 * The rules of the zone of the connection that writes.
	 */
	public static final String SESSION_ZONE = "dqlite_session_zone()";

	private final boolean hasLiterals;

	private final boolean hasSession;

	private final List<Slot> slots = new ArrayList<>();

	private final Map<ByteBuffer, String> constants = new HashMap<>();

	private @Nullable ZoneId usedZone;

	private @Nullable String zoneSlot;

	private @Nullable String offsetSlot;

	/**
	 * Begin with the parameters of the application.
	 * @param given their number
	 */
	public Slots(int given, Target target) {
		this.hasLiterals = target.part() != Target.Part.NONE;
		this.hasSession = this.hasLiterals && target.use() == Target.Use.STATEMENT;
		for (int number = 1; number <= given; number++) {
			this.slots.add(new Slot(number, null, null));
		}
	}

	public List<Slot> all() {
		return this.slots;
	}

	public boolean isEmpty() {
		return this.slots.isEmpty();
	}

	/**
	 * Add a parameter, and return its SQL.
	 */
	public String add(Slot slot) {
		this.slots.add(slot);
		return "?" + this.slots.size();
	}

	/**
	 * Return the SQL for bytes that are too long for a literal. Equal ones share a
	 * parameter, so equal expressions get equal SQL.
	 */
	public String constant(byte[] bytes) {
		if (this.hasLiterals) {
			return "x'" + HexFormat.of().formatHex(bytes) + "'";
		}
		return this.constants.computeIfAbsent(ByteBuffer.wrap(bytes), (key) -> add(new Slot(0, (none) -> bytes, null)));
	}

	/**
	 * Return the zone of the JVM, on which the translation then depends.
	 */
	public ZoneId zone() {
		ZoneId zone = (this.usedZone != null) ? this.usedZone : ZoneId.systemDefault();
		this.usedZone = zone;
		return zone;
	}

	public boolean isInUtc() {
		return !this.hasSession && TimeValue.isUtc(zone());
	}

	/**
	 * Return the SQL for the rules of the JVM's zone.
	 */
	public String zoneRules() {
		if (this.hasSession) {
			return SESSION_ZONE;
		}
		byte[] rules = Zones.table(zone());
		this.zoneSlot = (this.zoneSlot != null) ? this.zoneSlot : add(new Slot(0, (none) -> rules, null));
		return this.zoneSlot;
	}

	/**
	 * Return the SQL for the JVM's offset at the time of an execution, in the form that
	 * {@code dqlite_shift} takes.
	 */
	String currentOffset() {
		if (this.hasSession) {
			return SESSION_ZONE;
		}
		this.offsetSlot = (this.offsetSlot != null) ? this.offsetSlot
				: add(new Slot(0, (none) -> Zones.table(offset()), null));
		return this.offsetSlot;
	}

	/**
	 * Like {@link #currentOffset()}, as a modifier of SQLite's date functions.
	 */
	public String currentOffsetModifier() {
		if (this.hasSession) {
			return "((unixepoch(substr(dqlite_shift(dqlite_statement_time(), " + SESSION_ZONE
					+ ", 'local'), 1, 19)) - unixepoch(substr(dqlite_statement_time(), 1, 19))) || ' seconds')";
		}
		return add(new Slot(0, (none) -> offset().getTotalSeconds() + " seconds", null));
	}

	/**
	 * Return whether the SQL gets its zone and its clock from the connection that runs
	 * it.
	 */
	boolean hasSession() {
		return this.hasSession;
	}

	private static ZoneOffset offset() {
		return ZoneId.systemDefault().getRules().getOffset(Instant.now());
	}

	public @Nullable ZoneId usedZone() {
		return this.usedZone;
	}

	/**
	 * Return the parameter for the time at which the transaction or the statement began.
	 */
	public String clock(boolean ofStatement) {
		Slot slot = ofStatement ? STATEMENT_CLOCK : CLOCK;
		int index = this.slots.indexOf(slot);
		return (index >= 0) ? "?" + (index + 1) : add(slot);
	}

}
