package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.io.IOException;

import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/**
 * Runs work in methods with {@link VersionCommit} and different transactions.
 */
class Editor {

	@Transactional
	@VersionCommit("#{#message}")
	public void edit(String message, Runnable work) {
		work.run();
	}

	@VersionCommit("#{#message}")
	public void editWithoutTransaction(String message, Runnable work) {
		work.run();
	}

	@Transactional(isolation = Isolation.SERIALIZABLE)
	@VersionCommit("#{#message}")
	public void editSerializable(String message, Runnable work) {
		work.run();
	}

	@Transactional(propagation = Propagation.REQUIRES_NEW)
	@VersionCommit("#{#message}")
	public void editSeparately(String message, Runnable work) {
		work.run();
	}

	@Transactional(noRollbackFor = IllegalStateException.class)
	@VersionCommit("#{#message}")
	public void editTolerantly(String message, Runnable work) {
		work.run();
	}

	@VersionCommit("#{#message}")
	public void editAndFailChecked(String message, Runnable work) throws IOException {
		work.run();
		throw new IOException("checked");
	}

}
