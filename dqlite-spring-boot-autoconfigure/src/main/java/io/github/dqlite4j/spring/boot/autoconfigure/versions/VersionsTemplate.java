package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.github.dqlite4j.client.DataVersion;
import io.github.dqlite4j.spring.internal.versions.SelectedVersion;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.MergeResult;
import io.github.dqlite4j.versions.Versions;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Access to the versions of the application's data. Uses the connection of the current
 * transaction, if there is one, and translates exceptions to Spring's
 * {@link DataAccessException} hierarchy.
 */
public class VersionsTemplate {

	private static final SQLExceptionTranslator TRANSLATOR = new SQLExceptionSubclassTranslator();

	private final DataSource dataSource;

	private final TransactionTemplate transactions;

	private final AuthorProvider authors;

	private final ApplicationEventPublisher publisher;

	/**
	 * Create a template.
	 * @param dataSource the data source of the application
	 * @param transactionManager its transaction manager
	 * @param authors provides the author of commits
	 * @param publisher publishes the events
	 */
	public VersionsTemplate(DataSource dataSource, PlatformTransactionManager transactionManager,
			AuthorProvider authors, ApplicationEventPublisher publisher) {
		this.dataSource = dataSource;
		this.transactions = new TransactionTemplate(transactionManager);
		this.authors = authors;
		this.publisher = publisher;
	}

	/**
	 * Commit all changed tables, at the end of the current transaction or in a new one.
	 * Flushes pending changes of JPA first.
	 * @param message the message of the commit
	 * @return the commit, or empty if nothing has changed
	 */
	public Optional<Commit> commit(String message) {
		return this.transactions.execute((status) -> {
			status.flush();
			return execute((versions) -> {
				Optional<Commit> made = versions.commit(author(), message);
				made.ifPresent((commit) -> publishAfterCommit(new VersionCommittedEvent(versions.branch(), commit)));
				return made;
			});
		});
	}

	private void publishAfterCommit(VersionCommittedEvent event) {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void afterCommit() {
				publish(event);
			}

		});
	}

	void publish(VersionCommittedEvent event) {
		this.publisher.publishEvent(event);
	}

	TransactionTemplate transactions() {
		return this.transactions;
	}

	/**
	 * Merge a branch into the current one, outside of any transaction.
	 * @param branch the branch
	 * @param options the options; by default the author is the {@linkplain #author()
	 * current} one
	 * @return the result
	 * @throws DataAccessException if there are conflicts, which its cause lists
	 */
	public MergeResult merge(String branch, MergeOptions options) {
		MergeOptions complete = (options.author() != null) ? options : options.withAuthor(author());
		MergeResult result = execute((versions) -> versions.merge(branch, complete));
		publishMerge(this.publisher, branch, options, result);
		return result;
	}

	static void publishMerge(ApplicationEventPublisher publisher, String branch, MergeOptions options,
			MergeResult result) {
		if (result.kind() != MergeResult.Kind.UP_TO_DATE && !options.dryRun()) {
			publisher.publishEvent(new BranchMergedEvent(branch, result));
		}
	}

	/**
	 * Return the current author.
	 * @return the author of new commits
	 */
	public Author author() {
		return this.authors.getAuthor();
	}

	/**
	 * Run an operation on a branch. Repositories, templates and entity managers read and
	 * write the tables of this branch. Each transaction needs a new connection.
	 * @param branch the branch
	 * @param work the operation, with its own transactions
	 * @return the result of the operation
	 * @throws IllegalStateException within a transaction or a {@code @Transactional}
	 * method, which can't change its branch
	 */
	public <T extends @Nullable Object> T on(String branch, Supplier<T> work) {
		return with(new DataVersion(branch, null), work);
	}

	/**
	 * Run an operation on an earlier version of the current branch, or on another branch.
	 * Repositories, templates and entity managers read this version and can't write.
	 * @param ref a commit, tag, branch or instant, as described in {@link Versions}
	 * @param work the operation, with its own transactions
	 * @return the result of the operation
	 * @throws IllegalStateException within a transaction or a {@code @Transactional}
	 * method, which can't change its version
	 */
	public <T extends @Nullable Object> T at(String ref, Supplier<T> work) {
		DataVersion current = SelectedVersion.current();
		return with(new DataVersion((current != null) ? current.branch() : null, ref), work);
	}

	private static <T extends @Nullable Object> T with(DataVersion version, Supplier<T> work) {
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			throw withinTransaction();
		}
		// an open entity manager contains rows of the other version
		Map<Object, Object> resources = Map.copyOf(TransactionSynchronizationManager.getResourceMap());
		resources.keySet().forEach(TransactionSynchronizationManager::unbindResource);
		DataVersion former = SelectedVersion.use(version);
		try {
			return work.get();
		}
		finally {
			SelectedVersion.use(former);
			resources.forEach(TransactionSynchronizationManager::bindResource);
		}
	}

	/**
	 * Run an operation on the {@link Versions} of the data.
	 * @param callback the operation
	 * @return the result of the operation
	 * @throws DataAccessException if it fails
	 */
	public <T> T execute(VersionsCallback<T> callback) {
		return withConnection((connection) -> callback.doWithVersions(connection.unwrap(Versions.class)));
	}

	<T> T withConnection(ConnectionCallback<T> callback) {
		Connection connection = DataSourceUtils.getConnection(this.dataSource);
		try {
			if (!connection.isWrapperFor(Versions.class)) {
				throw new IllegalStateException(
						"The data source has no versions: the property spring.datasource.dqlite."
								+ "versions.enabled needs a URL that begins with jdbc:dqlite:, not "
								+ connection.getMetaData().getURL());
			}
			return callback.doInConnection(connection);
		}
		catch (SQLException ex) {
			throw translate(ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, this.dataSource);
		}
	}

	static DataAccessException translate(SQLException ex) {
		if (ex.getSQLState() != null && ex.getSQLState().matches("(42|55).*")) {
			return new InvalidDataAccessApiUsageException(ex.getMessage(), ex);
		}
		DataAccessException translated = TRANSLATOR.translate("versions", null, ex);
		return (translated != null) ? translated : new UncategorizedSQLException("versions", null, ex);
	}

	static IllegalStateException withinTransaction() {
		return new IllegalStateException("The version of the data can't be changed within a transaction or "
				+ "a @Transactional method: call on(…) or at(…) before the transaction begins");
	}

}
