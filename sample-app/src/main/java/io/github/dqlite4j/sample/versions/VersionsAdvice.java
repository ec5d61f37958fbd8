package io.github.dqlite4j.sample.versions;

import io.github.dqlite4j.versions.ConstraintViolationException;
import io.github.dqlite4j.versions.MergeConflictException;

import org.springframework.core.annotation.Order;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Converts what the versions refuse to problem documents. It runs before the advice for
 * all controllers.
 */
@RestControllerAdvice(basePackageClasses = VersionsAdvice.class)
@Order(1)
class VersionsAdvice {

	@ExceptionHandler({ InvalidDataAccessApiUsageException.class, DataIntegrityViolationException.class })
	ProblemDetail handle(DataAccessException ex) {
		return switch (ex.getCause()) {
			case MergeConflictException conflict -> choice(conflict,
					"Nothing was changed: both branches have changed the same data. Choose which changes to keep");
			case ConstraintViolationException violation -> obstacle(violation);
			// the message of the database includes the remedy
			case null, default -> problem(String.valueOf(ex.getMostSpecificCause().getMessage()));
		};
	}

	static ProblemDetail explainRevert(DataIntegrityViolationException ex) {
		if (ex.getCause() instanceof MergeConflictException conflict && !conflict.conflicts().isEmpty()) {
			return choice(conflict,
					"Nothing was changed: the data of this commit has changed again since. Choose which values to keep");
		}
		return problem("Nothing was changed: a later change depends on this commit, or has taken a name that it would"
				+ " bring back. Revert that change first");
	}

	private static ProblemDetail choice(MergeConflictException conflict, String detail) {
		ProblemDetail problem = problem(detail);
		problem.setProperty("conflicts", RowConflict.needingDecisions(conflict.conflicts()));
		return problem;
	}

	private static ProblemDetail obstacle(ConstraintViolationException ex) {
		String reason = ex.violations().stream().findFirst().map((violation) -> switch (violation.type()) {
			case "foreign key" -> "one branch has put a person into a team, and the other has deleted one of the two";
			case "unique index" -> "both branches have a team named '" + violation.row().get("name") + "'";
			default -> null;
		}).orElse("the changes of the two branches do not fit together");
		ProblemDetail problem = problem(
				"Nothing was changed: " + reason + ". Change that on one of them, commit, and merge again");
		problem.setProperty("violations", ex.violations());
		return problem;
	}

	private static ProblemDetail problem(String detail) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, detail);
	}

}
