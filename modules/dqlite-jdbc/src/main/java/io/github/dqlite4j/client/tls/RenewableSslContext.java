package io.github.dqlite4j.client.tls;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;

/**
 * An {@link SSLContext} whose certificates can be replaced while it is in use. New
 * connections use the new certificates; existing ones are not affected. Thread-safe.
 */
public final class RenewableSslContext implements Supplier<SSLContext> {

	private final List<Renewal> listeners = new CopyOnWriteArrayList<>();

	private volatile KeyMaterial material;

	private volatile SSLContext current;

	/**
	 * Create a context.
	 * @param material the certificates and the private key
	 * @throws TlsException if the JVM can't use the material
	 */
	public RenewableSslContext(KeyMaterial material) throws TlsException {
		this.material = material;
		this.current = material.toContext();
	}

	/**
	 * Replace the certificates.
	 * @param material the new certificates and private key
	 * @throws TlsException if the JVM can't use the material; the previous one stays in
	 * use
	 */
	public void renew(KeyMaterial material) throws TlsException {
		this.current = material.toContext();
		this.material = material;
		for (Renewal listener : this.listeners) {
			listener.accept(material);
		}
	}

	/**
	 * Add a listener for renewals.
	 * @param listener called after each renewal by the thread that renews
	 */
	public void addListener(Renewal listener) {
		this.listeners.add(listener);
	}

	/**
	 * Remove a listener for renewals.
	 * @param listener the listener; ignored if it was not added
	 */
	public void removeListener(Renewal listener) {
		this.listeners.remove(listener);
	}

	/**
	 * Return the current certificates and private key.
	 * @return the material for new connections
	 */
	public KeyMaterial material() {
		return this.material;
	}

	/**
	 * Return the context for new connections.
	 */
	@Override
	public SSLContext get() {
		return this.current;
	}

	/**
	 * Listens for renewals.
	 */
	@FunctionalInterface
	public interface Renewal {

		/**
		 * Called when the certificates were replaced.
		 * @param material the material for new connections
		 * @throws TlsException if it can't be used
		 */
		void accept(KeyMaterial material) throws TlsException;

	}

}
