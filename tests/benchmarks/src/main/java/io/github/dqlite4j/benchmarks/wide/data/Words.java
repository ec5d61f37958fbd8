package io.github.dqlite4j.benchmarks.wide.data;

/**
 * The SQL for texts that several schemas have.
 */
final class Words {

	/**
	 * The name of a person, with accents and in both cases.
	 */
	static final String PERSON = Table.pick("{7}", "Ada", "Émile", "bruno", "Chloé", "Dmitri", "Örjan", "Farah", "Gus",
			"Hana", "Iñigo", "Zoë", "Lars", "mei", "Noor", "Pia", "Tomás") + " || ' ' || "
			+ Table.pick("{8}", "Berg", "Álvar", "de Wit", "Kim", "Novák", "Okafor", "Rossi", "Sato", "Weiß", "Young",
					"Çelik")
			+ " || ' ' || {9} % 1000";

	static final String THING = Table.pick("{8}", "printer", "laptop", "router", "monitor", "invoice", "password",
			"keyboard", "backup", "licence", "camera", "headset", "server", "badge");

	static final String COLOR = Table.pick("{9}", "amber", "Blue", "coral", "écru", "Green", "ivory", "khaki", "lilac",
			"Navy", "ochre", "plum", "rust", "Silver", "teal", "violet", "white", "yellow");

	private Words() {
	}

}
