package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.lang.reflect.Method;
import java.util.function.Supplier;

import io.github.dqlite4j.versions.Author;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.expression.MethodBasedEvaluationContext;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.expression.common.TemplateParserContext;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs each method with {@link VersionCommit} as a {@link VersionedOperation}, in the
 * current transaction or in a new one.
 */
final class VersionCommitInterceptor implements MethodInterceptor {

	private final ObjectProvider<VersionsTemplate> versions;

	private final Supplier<Author> defaultAuthor;

	private final SpelExpressionParser parser = new SpelExpressionParser();

	private final DefaultParameterNameDiscoverer names = new DefaultParameterNameDiscoverer();

	VersionCommitInterceptor(ObjectProvider<VersionsTemplate> versions, Supplier<Author> defaultAuthor) {
		this.versions = versions;
		this.defaultAuthor = defaultAuthor;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly()) {
			return invocation.proceed();
		}
		VersionsTemplate template = this.versions.getObject();
		return template.transactions().execute((status) -> run(invocation, template, status)).get();
	}

	/**
	 * Follows the default rule of {@code @Transactional} in a transaction of its own, and
	 * leaves the decision to the owner of any other one.
	 */
	private Outcome run(MethodInvocation invocation, VersionsTemplate template, TransactionStatus status) {
		try (VersionedOperation operation = new VersionedOperation(template, status, () -> message(invocation))) {
			operation.begin(this.defaultAuthor.get());
			Outcome outcome = Outcome.of(invocation);
			if (outcome.isUnchecked() && status.isNewTransaction()) {
				status.setRollbackOnly();
			}
			else if (outcome.isUnchecked()) {
				operation.commitWithTransaction();
			}
			else if (outcome.failure() == null || !status.isRollbackOnly()) {
				operation.commit();
			}
			return outcome;
		}
	}

	private String message(MethodInvocation invocation) {
		Object target = invocation.getThis();
		Method method = AopUtils.getMostSpecificMethod(invocation.getMethod(),
				(target != null) ? target.getClass() : null);
		VersionCommit annotation = AnnotatedElementUtils.findMergedAnnotation(method, VersionCommit.class);
		if (annotation == null && target != null) {
			annotation = AnnotatedElementUtils.findMergedAnnotation(target.getClass(), VersionCommit.class);
		}
		String template = (annotation != null) ? annotation.value() : "";
		return String.valueOf(this.parser.parseExpression(template, new TemplateParserContext())
			.getValue(new MethodBasedEvaluationContext(target, method, invocation.getArguments(), this.names)));
	}

	/**
	 * What a method has returned or thrown.
	 */
	private record Outcome(@Nullable Object result, @Nullable Throwable failure) {

		static Outcome of(MethodInvocation invocation) {
			try {
				return new Outcome(invocation.proceed(), null);
			}
			catch (Throwable ex) {
				return new Outcome(null, ex);
			}
		}

		boolean isUnchecked() {
			return this.failure instanceof RuntimeException || this.failure instanceof Error;
		}

		@Nullable Object get() throws Throwable {
			if (this.failure != null) {
				throw this.failure;
			}
			return this.result;
		}

	}

}
