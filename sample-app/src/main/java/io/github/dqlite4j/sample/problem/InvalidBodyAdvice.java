package io.github.dqlite4j.sample.problem;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Collectors;

import jakarta.validation.ConstraintViolationException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.MismatchedInputException;

/**
 * Reports the invalid fields of a request body. It runs before Spring Boot's own advice,
 * which does not name the fields. All other errors are left to Spring Boot
 * ({@code spring.mvc.problemdetails.enabled}).
 */
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class InvalidBodyAdvice {

	@ExceptionHandler
	ProblemDetail handle(MethodArgumentNotValidException ex) {
		return invalid(ex.getFieldErrors()
			.stream()
			.map((error) -> new InvalidField(error.getField(), String.valueOf(error.getDefaultMessage())))
			.toList());
	}

	@ExceptionHandler
	ProblemDetail handle(ConstraintViolationException ex) {
		return invalid(ex.getConstraintViolations()
			.stream()
			.map((error) -> new InvalidField(error.getPropertyPath().toString(), error.getMessage()))
			.toList());
	}

	@ExceptionHandler
	ProblemDetail handle(HttpMessageNotReadableException ex) {
		if (ex.getCause() instanceof StreamReadException cause) {
			return problem("The body is not well-formed JSON" + at(cause.getLocation()), List.of());
		}
		if (ex.getCause() instanceof JacksonException cause) {
			String field = cause.getPath()
				.stream()
				.map(JacksonException.Reference::getPropertyName)
				.collect(Collectors.joining("."));
			return field.isEmpty() ? problem("The body must be a JSON object", List.of())
					: invalid(List.of(new InvalidField(field, expectation(cause))));
		}
		return problem("The body is missing or cannot be read", List.of());
	}

	private static ProblemDetail invalid(List<InvalidField> errors) {
		return problem(errors.stream()
			.map(InvalidField::inWords)
			.sorted()
			.collect(Collectors.joining("; ", "Nothing was saved: ", "")), errors);
	}

	private static ProblemDetail problem(String detail, List<InvalidField> errors) {
		ProblemDetail problem = ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST, detail);
		problem.setProperty("errors", errors);
		return problem;
	}

	private static String at(@Nullable TokenStreamLocation location) {
		return (location != null) ? ", see line %d, column %d".formatted(location.getLineNr(), location.getColumnNr())
				: "";
	}

	private static String expectation(JacksonException ex) {
		Class<?> type = (ex instanceof MismatchedInputException mismatch) ? mismatch.getTargetType() : null;
		if (type == LocalDate.class) {
			return "must be a date such as \"2026-11-21\"";
		}
		if (type == Instant.class) {
			return "must be the one of the last response, such as \"2026-11-21T09:30:00.123456Z\"";
		}
		return (type == String.class) ? "must be a text" : "has the wrong type";
	}

}
