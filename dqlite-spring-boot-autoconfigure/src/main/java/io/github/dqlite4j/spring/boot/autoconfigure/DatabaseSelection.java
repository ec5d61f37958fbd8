package io.github.dqlite4j.spring.boot.autoconfigure;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.Leftover;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.R2dbcUrl;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * The database that the environment selects.
 *
 * @param kind the kind of database
 * @param reason the setting that decided, for the condition evaluation report
 */
record DatabaseSelection(Kind kind, String reason) {

	static final String URL = "spring.datasource.url";

	static final String NODES = DqliteProperties.PREFIX + ".nodes";

	static final String DATABASE = DqliteProperties.PREFIX + ".database";

	static final String NODE = DqliteProperties.PREFIX + ".node";

	static final String NODE_ADDRESS = NODE + ".address";

	static final String NODE_ENGINE = NODE + ".engine";

	static final String NODE_JOIN = NODE + ".join";

	static final String NODE_SSL_BUNDLE = NODE + ".ssl.bundle";

	static final String SSL_BUNDLE = DqliteProperties.PREFIX + ".ssl.bundle";

	/**
	 * A wrong name is left to {@link StrayPropertiesCheck}, which knows the right one.
	 */
	private static final BindHandler LENIENT = new IgnoreErrorsBindHandler();

	static DatabaseSelection of(Environment environment) {
		Binder binder = Binder.get(environment);
		String url = text(environment, URL);
		boolean isMember = !text(environment, NODE_ADDRESS).isEmpty() || isListed(binder, NODE_JOIN);
		if (DqliteUrl.accepts(url)) {
			return new DatabaseSelection(Kind.CLUSTER, URL + " is a dqlite URL");
		}
		if (!url.isEmpty()) {
			return (isMember || isListed(binder, NODES))
					? new DatabaseSelection(Kind.CLUSTER, URL + " contradicts " + DqliteProperties.PREFIX)
					: new DatabaseSelection(Kind.OTHER, URL + " is not a dqlite URL");
		}
		if (R2dbcUrl.selectsCluster(environment)) {
			return new DatabaseSelection(Kind.CLUSTER, R2dbcUrl.PROPERTY + " is a dqlite URL");
		}
		if (isListed(binder, NODES)) {
			return new DatabaseSelection(Kind.CLUSTER, NODES + " is set");
		}
		if (isMember || !text(environment, DATABASE).isEmpty() || isBound(binder, NODE)) {
			return new DatabaseSelection(Kind.CONFIGURED_NODE, DqliteProperties.PREFIX + " is set");
		}
		return Leftover.OTHER_CHOICES.stream()
			.filter((name) -> !text(environment, name).isEmpty())
			.findFirst()
			.map((name) -> new DatabaseSelection(Kind.OTHER, name + " is set"))
			.orElseGet(() -> new DatabaseSelection(Kind.DEFAULT_NODE, "no database is configured"));
	}

	private static boolean isListed(Binder binder, String name) {
		return binder.bind(name, Bindable.listOf(String.class), LENIENT)
			.map((values) -> StringUtils.hasText(String.join(",", values)))
			.orElse(false);
	}

	private static boolean isBound(Binder binder, String name) {
		return binder.bind(name, Bindable.mapOf(String.class, Object.class), LENIENT).isBound();
	}

	private static String text(Environment environment, String name) {
		try {
			return StringUtils.trimAllWhitespace(environment.getProperty(name, ""));
		}
		catch (IllegalArgumentException ex) {
			// a placeholder that can't be resolved is reported when the property is bound
			return "${}";
		}
	}

	/**
	 * The kinds of database.
	 */
	enum Kind {

		/**
		 * A dqlite cluster that runs elsewhere.
		 */
		CLUSTER,

		/**
		 * An embedded node, because one is configured.
		 */
		CONFIGURED_NODE,

		/**
		 * An embedded node, because no database is configured.
		 */
		DEFAULT_NODE,

		/**
		 * Another database.
		 */
		OTHER

	}

}
