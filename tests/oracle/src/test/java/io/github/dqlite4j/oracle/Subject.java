package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * What random transactions are about: their tables, their statements, and how these may
 * differ from PostgreSQL. A subject has few statements, so that they often meet, and
 * allows few differences, so that a fault can't pass for one.
 *
 * @param name its name in failures
 * @param schema makes the tables anew
 * @param contents what is compared after each step
 * @param statements the steps, as {@link Interleaving} takes them. Each question mark
 * becomes a small number
 * @param allowed the differences that end a history without a failure
 */
record Subject(String name, List<String> schema, List<String> contents, List<String> statements,
		Set<Divergence> allowed) {

	static final List<String> STRENGTHS = List.of("for key share", "for share", "for no key update", "for update");

	static final List<String> POLICIES = List.of("", " nowait", " skip locked");

	/**
	 * A scenario may create the tables {@code other} and {@code other_child}, and the
	 * view {@code cheap}.
	 */
	static final Subject ROWS = new Subject("rows",
			List.of("drop view if exists cheap", "drop table if exists other_child", "drop table if exists other",
					"drop table if exists job", "drop table if exists tag", "drop table if exists part",
					"drop table if exists item",
					"create table item (id int primary key, code int, n int check (n < 90))",
					"create unique index one_code on item (code) where code > 0", "create index by_n on item (n)",
					"create table part (id int primary key, item int references item on delete cascade, n int)",
					"create table tag (item int references item, name int, primary key (item, name))",
					"create table job (id bigint primary key, due int, rank int, worker int)",
					"create index by_due on job (due)", "insert into item values (1, 1, 10), (2, 2, 20), (3, 3, 30)",
					"insert into part values (1, 1, 0), (2, 2, 0)",
					"insert into job values (1, 30, 2, null), (2, 10, 4, null), (3, 20, 1, null), (4, 40, 3, null)"),
			List.of("* from item", "* from part", "* from tag", "* from job"),
			List.of("commit", "commit", "commit", "commit", "rollback", "insert into item values (?, ?, 0)",
					"insert into item values (?, 1?, 0)", "insert into item values (?, null, 0) on conflict do nothing",
					"insert into item values (?, null, 1) on conflict (id) do update set n = item.n + 1 returning n",
					"update item set n = n + ? where id = ?", "update item set n = n * 2 where id = ? returning n",
					"update item set n = n - 1 where id = ? and n % 2 = 0", "update item set code = ? where id = ?",
					"update item set id = ? where id = ?", "delete from item where id = ?",
					"insert into part values (?, ?, 0)", "update part set n = n + 1 where id = ?",
					"update part set item = ? where id = ?", "delete from part where id = ?",
					"insert into tag values (?, 1)", "delete from tag where item = ? and name = 1",
					"select * from item order by id", "select id from item where n > ?0 order by id",
					"select * from part order by id"),
			Set.of(Divergence.LONGER_WAIT, Divergence.RUNS_AGAIN, Divergence.EARLIER_FAILURE,
					Divergence.EARLIER_DEADLOCK, Divergence.NO_WAIT_TO_SKIP, Divergence.SHARER_PASSES,
					Divergence.RACE));

	/**
	 * One statement gives a key to another row than the one that had it.
	 */
	static final Subject SHIFTED_KEYS = new Subject("shifted keys",
			List.of("drop table if exists office", "drop table if exists storey",
					"create table storey (no int primary key, name int)",
					"create table office (name int, storey int references storey on update cascade on delete cascade)",
					"insert into storey values (2, 20), (3, 30), (4, 40), (5, 50)"),
			List.of("* from storey", "* from office"),
			List.of("commit", "commit", "rollback", "update storey set no = no - 1 where no > -99",
					"update storey set no = no - 1 where no >= ?", "update storey set no = no where no = ?",
					"insert into office values (?, ?)", "insert into office values (?, ?)",
					"select name from storey where no = ? for key share", "delete from storey where no = 4 + ?"),
			Set.of(Divergence.RUNS_AGAIN, Divergence.CHANGES_OTHER_ROWS, Divergence.EARLIER_FAILURE,
					Divergence.EARLIER_DEADLOCK, Divergence.LONGER_WAIT, Divergence.RACE));

	/**
	 * Nobody waits. The values may have other gaps, so only their number is compared.
	 */
	static final Subject SEQUENCES = new Subject("sequences",
			List.of("drop table if exists line", "drop table if exists entry", "drop sequence if exists ticket",
					"create sequence ticket",
					"create table line (id bigint primary key default nextval('ticket'), n int)",
					"create table entry (id bigserial primary key, n int, ticket bigint unique)",
					"insert into entry (n) values (1), (2), (3)"),
			List.of("n from line", "n from entry", "count(ticket) from entry"),
			List.of("commit", "commit", "rollback", "insert into line (n) values (?)",
					"insert into entry (n) values (?)", "insert into line (n) select n from entry where n <= ?",
					"insert into entry (n) select min(n) from line group by n % 2",
					"insert into entry (n, ticket) select distinct n, cast(null as bigint) from line where n = ?",
					"insert into entry (n, ticket) select n, nextval('ticket') from entry where id <= 3 and n <= ?",
					"inner insert into line (n) select n from entry where n = ?"),
			Set.of());

	/**
	 * None of these commands needs the whole lock.
	 */
	static final Subject COMMANDS = new Subject("commands",
			List.of("drop table if exists note", "drop table if exists counter",
					"create table counter (id int primary key, n int)",
					"create table note (counter int references counter deferrable)",
					"insert into counter values (1, 0), (2, 0), (3, 0), (4, 0), (5, 0)"),
			List.of("* from counter", "* from note"),
			List.of("commit", "commit", "commit", "rollback", "insert into note values (?)",
					"insert into note values (?)", "update counter set n = n + 1 where id = ?",
					"set constraints all deferred", "set constraints all immediate",
					"do $$ begin insert into note values (?); end $$",
					"do $$ begin if ? > 2 then update counter set n = n + 1 where id = ?; end if; end $$",
					"insert into stage values (?)", "insert into note select n from stage",
					"create index if not exists by_stage on stage (n)", "truncate stage",
					"drop table stage; create temporary table stage (n int)"),
			Set.of(Divergence.RACE));

	/**
	 * A statement meets several rows of others. No row comes or goes, so it makes no
	 * difference that it begins anew.
	 */
	static final Subject BUSY_ROWS = new Subject("busy rows",
			List.of("drop table if exists slot", "create table slot (id int primary key, n int)",
					"insert into slot select n, 0 from generate_series(1, 10) as s(n)"),
			List.of("* from slot"),
			List.of("commit", "commit", "commit", "rollback", "update slot set n = n + 1 where id = ? + ?",
					"update slot set n = n + 1 where id = ? + ?", "update slot set n = n + 1 where id = ?",
					"update slot set n = n + 1 where id <= ? + ?", "inner update slot set n = n + 1 where id <= ? + ?",
					"select id from slot where id <= ? + ? order by id for update",
					"select id from slot where id <= ? order by id for share skip locked"),
			Set.of(Divergence.RACE, Divergence.OWN_LOCK, Divergence.EARLIER_DEADLOCK));

	/**
	 * SQLite's {@code lower} knows only ASCII.
	 */
	static final Subject FOLDED_KEYS = new Subject("folded keys", List.of("drop table if exists person",
			"create table person (id int, mail text)", "create unique index one_mail on person (lower(mail))"),
			List.of("* from person"),
			List.of("commit", "commit", "rollback", "insert into person values (?, $mail)",
					"insert into person values (?, $mail)",
					"insert into person values (?, 'ANN') on conflict do nothing",
					"update person set mail = $mail where id = ?", "delete from person where id = ?"),
			Set.of(Divergence.RUNS_AGAIN, Divergence.RACE));

	/**
	 * A view and a trigger take the locks.
	 */
	static final Subject STORED_LOCKS = new Subject("stored locks",
			List.of("drop view if exists next_seat", "drop table if exists stay", "drop table if exists seat",
					"create table seat (id int primary key, guest int)", "create table stay (seat int)",
					"create view next_seat as select id from seat where guest is null order by id limit 1 "
							+ "for update skip locked",
					"create or replace function lock_seat() returns trigger as $$ begin "
							+ "if not exists (select 1 from seat where id = new.seat for update) then "
							+ "raise exception 'no seat'; end if; return new; end $$ language plpgsql",
					"create trigger lock_seat before insert on stay for each row execute function lock_seat()",
					"insert into seat (id) values (1), (2), (3), (4), (5)"),
			List.of("* from seat", "* from stay"),
			List.of("commit", "commit", "rollback", "select id from next_seat", "select id from next_seat",
					"update seat set guest = ? where id = (select id from next_seat) returning id",
					"update seat set guest = null where id = ?", "insert into stay values (?)"),
			Set.of(Divergence.RACE));

	static final Subject INNER_TRANSACTIONS = new Subject("inner transactions",
			List.of("drop table if exists audit", "drop table if exists account",
					"create table account (id int primary key, n int)",
					"create table audit (account int references account)",
					"insert into account select n, 0 from generate_series(1, 10) as s(n)"),
			List.of("* from account", "* from audit"),
			List.of("commit", "commit", "commit", "rollback", "update account set n = n + 1 where id = ? + ?",
					"select id from account where id = ? + ? for share", "insert into audit values (?)",
					"inner update account set n = n + 1 where id = ? + ?", "inner insert into audit values (? + ?)",
					"inner select count(*) from audit"),
			Set.of(Divergence.RACE, Divergence.OWN_LOCK, Divergence.EARLIER_DEADLOCK));

	/**
	 * Versions add no wait between writers, and a tag keeps its rows.
	 */
	static final Subject VERSIONS = new Subject("versions",
			List.of("create table if not exists price (id int primary key, n int)", "delete from price",
					"insert into price values (1, 10), (2, 20), (3, 30)"),
			List.of("* from price"),
			List.of("commit", "commit", "commit", "commit", "commit", "rollback", Interleaving.VERSION,
					Interleaving.VERSION, "update price set n = n + 1 where id = ?",
					"update price set n = n + 1 where id = ?", "delete from price where id = ?",
					"insert into price values (?, 0) on conflict do nothing",
					"insert into price values (?, 0) on conflict do nothing",
					"insert into price values (?, 0) on conflict (id) do update set n = price.n + 1"),
			Set.of(Divergence.RACE, Divergence.WHOLE_LOCK));

	/**
	 * Histories of {@link #ROWS} with an even seed take half of their steps from here.
	 * {@code $lock} becomes a locking clause.
	 */
	private static final List<String> LOCKS = List.of("commit", "commit", "commit",
			"select n from item where id = ? $lock", "select n from item where id = ? $lock",
			"select id from item where code = ? $lock", "select id from item where n > ?0 order by id $lock",
			"select id from item order by n desc, id limit 1 $lock", "select n from part where id = ? $lock",
			"select name from tag where item = ? and name = 1 $lock",
			"select p.id, i.n from part p join item i on i.id = p.item where p.id = ? $lock",
			"select p.id, i.n from part p join item i on i.id = p.item where p.id = ? for update of i",
			"select i.n, p.id from item i left join part p on p.item = i.id where i.id = ? order by 2 for share of i",
			"select id from job where worker is null order by due limit ? for update skip locked",
			"select id from job where worker is null order by rank limit 1 offset 1 $lock",
			"update job set worker = ? where id = (select id from job where worker is null order by rank limit 1 "
					+ "for update skip locked) returning id",
			"with next as (select id from job order by due limit 1 for update skip locked) "
					+ "delete from job where id in (select id from next) returning id",
			"update job set worker = null where id = ?", "select pg_advisory_xact_lock(? % 2)",
			"select pg_advisory_xact_lock_shared(? % 2)", "select pg_advisory_xact_lock(0, ? % 2)",
			"select 1 where pg_try_advisory_xact_lock(2 + ? % 2)");

	private static final List<String> MAILS = List.of("'Émile'", "'émile'", "'ÉMILE'", "'Zoë'", "'ZOË'", "'Ann'",
			"'ann'");

	static List<Subject> all() {
		return List.of(ROWS, SHIFTED_KEYS, SEQUENCES, COMMANDS, BUSY_ROWS, FOLDED_KEYS, STORED_LOCKS,
				INNER_TRANSACTIONS, VERSIONS);
	}

	boolean hasVersions() {
		return this.statements.contains(Interleaving.VERSION);
	}

	/**
	 * Return the next step of a history.
	 */
	String statement(long seed, Random random) {
		String sql = pick((this == ROWS && seed % 2 == 0 && random.nextBoolean()) ? LOCKS : this.statements, random);
		if (sql.contains("$lock")) {
			sql = sql.replace("$lock", pick(STRENGTHS, random) + (random.nextBoolean() ? pick(POLICIES, random) : ""));
		}
		if (sql.contains("$mail")) {
			sql = sql.replace("$mail", pick(MAILS, random));
		}
		while (sql.contains("?")) {
			sql = sql.replaceFirst("\\?", Integer.toString(1 + random.nextInt(5)));
		}
		return sql;
	}

	private static String pick(List<String> choices, Random random) {
		return choices.get(random.nextInt(choices.size()));
	}

	@Override
	public String toString() {
		return this.name;
	}

}
