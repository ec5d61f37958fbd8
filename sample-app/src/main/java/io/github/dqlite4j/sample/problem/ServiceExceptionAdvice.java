package io.github.dqlite4j.sample.problem;

import java.util.List;

import io.github.dqlite4j.sample.employee.EmployeeNotFoundException;
import io.github.dqlite4j.sample.idempotency.KeyReusedException;
import io.github.dqlite4j.sample.team.DuplicateTeamNameException;
import io.github.dqlite4j.sample.team.TeamNotFoundException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Converts exceptions of the services and the database to problem documents.
 */
@RestControllerAdvice
class ServiceExceptionAdvice {

	@ExceptionHandler({ EmployeeNotFoundException.class, TeamNotFoundException.class })
	ProblemDetail handleUnknownId(RuntimeException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.NOT_FOUND, ex.getMessage());
	}

	@ExceptionHandler
	ProblemDetail handle(DuplicateTeamNameException ex) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, ex.getMessage());
		problem.setTitle("Duplicate team name");
		problem.setProperty("errors", List.of(new InvalidField("name", "is already the name of another team")));
		return problem;
	}

	@ExceptionHandler
	ProblemDetail handle(KeyReusedException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.UNPROCESSABLE_CONTENT, ex.getMessage());
	}

	@ExceptionHandler({ DataIntegrityViolationException.class, OptimisticLockingFailureException.class })
	ProblemDetail handleConflict() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT,
				"Nothing was changed: someone else has changed or deleted this data meanwhile. Look at it, and try again");
	}

	@ExceptionHandler({ TransientDataAccessException.class, CannotCreateTransactionException.class })
	ResponseEntity<ProblemDetail> handleUnavailable() {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE,
				"The database is temporarily unavailable and nothing was changed: try again later");
		return ResponseEntity.of(problem).header(HttpHeaders.RETRY_AFTER, "1").build();
	}

	@ExceptionHandler(DataAccessResourceFailureException.class)
	ProblemDetail handleUnknownOutcome() {
		return ProblemDetail.forStatusAndDetail(HttpStatus.INTERNAL_SERVER_ERROR,
				"The connection to the database failed, and the change may have been saved: check before you try"
						+ " again");
	}

}
