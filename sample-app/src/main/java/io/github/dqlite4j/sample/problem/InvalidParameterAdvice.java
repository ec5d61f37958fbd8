package io.github.dqlite4j.sample.problem;

import java.beans.PropertyEditorSupport;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;

/**
 * Refuses a parameter or header that can't be read, and says what it must look like.
 */
@RestControllerAdvice
@Order(Ordered.HIGHEST_PRECEDENCE)
class InvalidParameterAdvice {

	private static final Map<Class<?>, String> FORMS = Map.of(Instant.class,
			"the one of the last response, such as 2026-11-21T09:30:00.123456Z", UUID.class,
			"a UUID, such as 3f2b8c1e-5d47-4a90-b6e2-7c1d9a0e4f58");

	/**
	 * Spring takes an empty version or key for none, which would switch its check off.
	 */
	@InitBinder
	void refuseEmptyValues(WebDataBinder binder) {
		binder.registerCustomEditor(Instant.class, editor(Instant::parse));
		binder.registerCustomEditor(UUID.class, editor(UUID::fromString));
	}

	private static PropertyEditorSupport editor(Function<String, Object> parser) {
		return new PropertyEditorSupport() {

			@Override
			public void setAsText(String text) {
				try {
					setValue(parser.apply(text));
				}
				catch (DateTimeException ex) {
					throw new IllegalArgumentException(ex);
				}
			}

		};
	}

	@ExceptionHandler
	ProblemDetail handle(MethodArgumentTypeMismatchException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST,
				"Nothing was changed: %s is '%s', but must be %s".formatted(ex.getName(), ex.getValue(),
						FORMS.getOrDefault(ex.getParameter().getParameterType(), "an ID, such as 7")));
	}

}
