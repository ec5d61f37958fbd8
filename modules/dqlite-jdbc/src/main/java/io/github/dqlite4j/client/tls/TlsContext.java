package io.github.dqlite4j.client.tls;

import java.util.List;

import javax.net.ssl.SSLContext;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the SSL context for TLS options. Files are read on first use, and again when
 * they have changed. If changed files can't be used, the previous certificates stay in
 * use. Thread-safe.
 */
public final class TlsContext {

	private static final Logger logger = LoggerFactory.getLogger(TlsContext.class);

	private final TlsOptions options;

	private volatile @Nullable Loaded loaded;

	/**
	 * Create an instance. No file is read yet.
	 * @param options the TLS options
	 */
	public TlsContext(TlsOptions options) {
		this.options = options;
	}

	/**
	 * Return the context for new connections.
	 * @return the context
	 * @throws TlsException if a file can't be used; the message names it and the remedy
	 */
	public SSLContext get() throws TlsException {
		if (this.options.sslContext() != null) {
			return this.options.sslContext().get();
		}
		List<Long> times = this.options.files().stream().map((file) -> file.toFile().lastModified()).toList();
		Loaded current = this.loaded;
		if (current == null || !current.times().equals(times)) {
			current = new Loaded(times, load(current));
			this.loaded = current;
		}
		return current.context();
	}

	private SSLContext load(@Nullable Loaded before) throws TlsException {
		try {
			return this.options.load();
		}
		catch (TlsException ex) {
			if (before == null) {
				throw ex;
			}
			logger.warn("New connections to dqlite nodes use the previous certificates, because {}", ex.getMessage());
			return before.context();
		}
	}

	/**
	 * A context that was created from files.
	 *
	 * @param times the modification times of the files
	 * @param context the context
	 */
	private record Loaded(List<Long> times, SSLContext context) {
	}

}
