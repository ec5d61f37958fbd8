package io.github.dqlite4j.sample.employee;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.OptBoolean;
import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.sample.validation.YearRange;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.groups.Default;
import org.jspecify.annotations.Nullable;

/**
 * Request body to create or update an employee. It has the whole name, its parts, or
 * both: a client may send back what it has read, with one of them changed. The form that
 * differs from the stored name counts, and the parts if both differ.
 *
 * @param name the whole name
 * @param firstName the first name
 * @param lastName the last name
 * @param title the job title
 * @param startDate the first day at work, such as 2026-11-21; numbers are rejected,
 * because they would mean days since 1970
 * @param version the version that the client has read; without it, an update overwrites
 * any values
 */
public record EmployeeRequest(@SingleLine(groups = WholeName.class) @Nullable String name,
		@SingleLine(groups = NameInParts.class) @Nullable String firstName,
		@SingleLine(groups = NameInParts.class) @Nullable String lastName, @SingleLine String title,
		@NotNull(message = "must not be empty") @YearRange(min = 1900,
				max = 2999) @JsonFormat(lenient = OptBoolean.FALSE) LocalDate startDate,
		@JsonFormat(lenient = OptBoolean.FALSE) @Nullable Instant version) {

	/**
	 * Return the group of constraints to validate.
	 * @param stored the name of the employee, or {@code null} for a new one
	 */
	Class<? extends Default> constraints(@Nullable EmployeeName stored) {
		if (usesParts(stored)) {
			return NameInParts.class;
		}
		return keeps(stored) ? Default.class : WholeName.class;
	}

	/**
	 * Return the name that a valid request asks for.
	 * @param stored the name of the employee, or {@code null} for a new one
	 */
	EmployeeName nameFor(@Nullable EmployeeName stored) {
		if (usesParts(stored)) {
			return parts();
		}
		return (stored != null && keeps(stored)) ? stored : EmployeeName.split(Objects.requireNonNull(this.name));
	}

	private boolean usesParts(@Nullable EmployeeName stored) {
		if (this.name == null) {
			return true;
		}
		boolean missing = this.firstName == null && this.lastName == null;
		return !missing && !parts().equals(stored) && !isSplitOfOneWord();
	}

	/**
	 * Return whether the parts are those that a response has for a name of one word.
	 */
	private boolean isSplitOfOneWord() {
		return parts().last().isEmpty() && parts().first().equals(this.name);
	}

	private boolean keeps(@Nullable EmployeeName stored) {
		return stored != null && stored.whole().equals(this.name);
	}

	private EmployeeName parts() {
		return new EmployeeName(Objects.requireNonNullElse(this.firstName, ""),
				Objects.requireNonNullElse(this.lastName, ""));
	}

	/**
	 * The constraints of a request whose whole name counts.
	 */
	interface WholeName extends Default {

	}

	/**
	 * The constraints of a request whose first and last name count.
	 */
	interface NameInParts extends Default {

	}

}
