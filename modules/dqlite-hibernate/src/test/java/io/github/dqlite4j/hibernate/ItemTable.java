package io.github.dqlite4j.hibernate;

import java.util.Map;

import org.hibernate.SessionFactory;

/**
 * The ways in which the table of {@link Item} may have come about.
 */
enum ItemTable {

	/** By a script for PostgreSQL. */
	WRITTEN("""
			create table Item (id bigint not null primary key, name varchar(20), price numeric(12,2),
			total numeric(38,2), qty integer, active boolean, due date, opens time,
			created timestamp default current_timestamp, seen timestamp with time zone default current_timestamp,
			ref uuid, doc jsonb)"""),

	/**
	 * By the same script in 80178aee without a setting, which stored narrow decimals and
	 * numeric JSON.
	 */
	NARROW("""
			/* verbatim */ CREATE TABLE Item (id bigint not null primary key, name varchar(20), price numeric(12,2),
			total numeric(38,2), qty integer, active BOOL, due DATE(10), opens time,
			created TIMESTAMP(9) default current_timestamp, seen timestamp with time zone default current_timestamp,
			ref uuid, doc jsonb)"""),

	/** By Hibernate. */
	GENERATED(null),

	/** By Hibernate with a dialect that declared instants as {@code timestamp}. */
	RELEASED(
			"""
					create table Item (active boolean, due date, opens /* no stored form */ time, price decimal(12,2), qty integer,
					total decimal_text(38,2), created /* no stored form */ timestamp default current_timestamp, id integer not null,
					seen /* no stored form */ timestamp default current_timestamp, ref uuid_text, name varchar(20), doc json_text,
					primary key (id))""");

	private final String definition;

	ItemTable(String definition) {
		this.definition = definition;
	}

	SessionFactory create(TestDatabase database) {
		if (this.definition != null) {
			database.execute(this.definition);
		}
		return database.build((this.definition != null) ? "validate" : "create",
				Map.of("hibernate.query.hql.json_functions_enabled", "true"), Item.class);
	}

}
