package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.util.UUID;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.spring.internal.versions.SelectedVersion;
import io.github.dqlite4j.versions.Author;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextAnnotationUtils;
import org.springframework.test.context.support.AbstractTestExecutionListener;
import org.springframework.test.context.transaction.TransactionalTestExecutionListener;

/**
 * Creates and deletes the branches for {@link ScratchBranch}.
 */
final class ScratchBranchTestExecutionListener extends AbstractTestExecutionListener {

	private static final Author AUTHOR = new Author("test", "");

	private static final String BRANCH = ScratchBranch.class.getName();

	/**
	 * Runs before the transaction begins, because a transaction can't change its branch.
	 */
	@Override
	public int getOrder() {
		return TransactionalTestExecutionListener.ORDER - 1;
	}

	@Override
	public void beforeTestMethod(TestContext context) {
		if (AnnotatedElementUtils.hasAnnotation(context.getTestMethod(), ScratchBranch.class)
				|| TestContextAnnotationUtils.hasAnnotation(context.getTestClass(), ScratchBranch.class)) {
			String branch = "test-" + UUID.randomUUID();
			versions(context).execute((versions) -> {
				if (versions.resolve("HEAD").parents().isEmpty()) {
					// without migrations, nobody has committed the tables yet
					versions.commit(AUTHOR, "Tables for tests");
				}
				versions.createBranch(branch, "HEAD");
				return branch;
			});
			context.setAttribute(BRANCH, branch);
			SelectedVersion.use(new DataVersion(branch, null));
		}
	}

	@Override
	public void afterTestMethod(TestContext context) {
		if (context.removeAttribute(BRANCH) instanceof String branch) {
			SelectedVersion.use(null);
			versions(context).execute((versions) -> {
				versions.deleteBranch(branch);
				return branch;
			});
		}
	}

	private static VersionsTemplate versions(TestContext context) {
		return context.getApplicationContext().getBean(VersionsTemplate.class);
	}

}
