package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import org.jspecify.annotations.Nullable;

/**
 * The trigger of PostgreSQL for which a stored one stands.
 *
 * @param name its name; empty for the ON UPDATE of a column
 * @param call its events and its action
 */
public record TriggerOrigin(String name, String call) {

	private static final Pattern NOTE = Pattern.compile("/\\* raises: trigger=(\\S++) call=(\\S++) \\*/");

	/**
	 * Return the origin, or {@code null} for a trigger that was written for SQLite.
	 */
	public static @Nullable TriggerOrigin of(SchemaObject trigger) throws SQLException {
		TimeTrigger time = TimeTrigger.parse(trigger.sql());
		if (time != null) {
			return new TriggerOrigin(time.origin(), time.call());
		}
		Matcher note = NOTE.matcher(trigger.sql());
		return note.find() ? new TriggerOrigin(URLDecoder.decode(note.group(1), StandardCharsets.UTF_8),
				URLDecoder.decode(note.group(2), StandardCharsets.UTF_8)) : null;
	}

	/**
	 * Return the comment for a trigger that raises errors.
	 */
	public String note() {
		return "/* raises: trigger=" + URLEncoder.encode(this.name, StandardCharsets.UTF_8) + " call="
				+ URLEncoder.encode(this.call, StandardCharsets.UTF_8) + " */";
	}

	public Definition.Trigger tree() throws SQLException {
		return Definition.Trigger.ofCall(this.call);
	}

	public String function() throws SQLException {
		return Objects.requireNonNull(tree().call()).function();
	}

}
