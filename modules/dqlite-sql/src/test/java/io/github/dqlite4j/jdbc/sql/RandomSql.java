package io.github.dqlite4j.jdbc.sql;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Builds SQL from a series of choices, which a seeded generator or a fuzzer makes. In the
 * grammar, {@code <x>} is a rule, {@code |} separates its alternatives, and {@code §} is
 * {@link SqlProperties#LITERAL}. The first alternative of a rule always ends.
 */
final class RandomSql {

	private static final List<String> RULES = """
			S: <Q>|insert into item (<c>, <c>) values (<e>, <e>)<R>|insert into item <Q>|<D>|\
			update item i set <c> = <e>, i.<c> = <e> where <e><R>|delete from <t> where <e><R>|\
			insert into item (id, <c>) values (1, <e>), (2, <e>) on conflict (id) do update set <c> = excluded.<c> + <e>|\
			insert into item values (<e>, <e>, <e>, <e>, <e>, <e>, <e>, <e>, <e>, <e>, <e>)|insert into item default values|\
			delete from item using <t> where <e>|merge into item key (id) <Q>|insert ignore into item (id) <Q>|\
			insert into item (id) <Q> on duplicate key update <c> = <e> + values(id)|update item join <t> on <e> set <c> = <e>|\
			update item set (<c>, <c>) = (<Q>) from cheap where <e>|with w (a, b) as (<Q>) update item set <c> = (select a from w)
			R: | returning <e>| returning *
			D: create table t (<d>, <d>, <k>)|alter table item add column <d>|create view v as <Q>|create table t as <Q>|\
			create unique index x on item (<e>) where <e>|create trigger g after insert on item begin <S>; end
			d: a|<c> <y>|<c> <y> default <v> not null|<c> <y> check (<e>)|<c> <y> as (<e>) stored|<c> <y> default (<e>)|\
			id <y> generated always as identity (start with <v>) primary key|id serial|<c> references item (id) on delete set null
			k: primary key (id)|constraint k unique (<c>, <c>)|check (<e>)|foreign key (<c>) references item
			y: text|numeric(12,2)|timestamp|boolean|date|integer|uuid|varchar(3)|timestamptz|json|time|decimal|double precision
			Q: select <e> from item|select <e> as a, <e> b from <t> where <e> order by <e> desc<L>|select *, <e> from <t>|\
			select <c>, sum(<e>) from item group by <e> having <e>|<Q> union <Q>|<Q> union all <Q>|values (<e>, <e>), (<e>, <e>)|\
			with recursive w as (<Q>) select a from w|select distinct <e> from item order by 1|\
			select distinct on (<e>) <e> from <t> order by <e> desc|select <e>
			L: | limit <v>| offset ? rows fetch first ? rows only| for update wait 2| fetch first row only
			t: item|cheap|item i|(<Q>) i|item join cheap i using (id)|item left join item i on <e>|json_each(<e>)|\
			generate_series(<e>, <e>) i|(<Q>) i (a, b)|unnest(array[<e>]) i|w|item natural join cheap
			e: <c>|<v>|<c>|<v>|<e> <o> <e>|<c> <o> <v>|(<e>)|- <e>|not <e>|<f>(<e>)|<f>(<e>, <e>)|<f>(<e>, <e>, <e>)|<f>()|\
			cast(<e> as <y>)|<e> between <e> and <e>|<e> in (<e>, <e>)|<e> not in (<Q>)|(<Q>)|exists (<Q>)|<e> is null|\
			case when <e> then <e> else <e> end|case <e> when <e> then <e> end|<e> like <e> escape <v>|(<e>, <e>) <o> (<e>, <e>)|\
			<f>(distinct <e>) filter (where <e>)|<f>(<e>) over (partition by <e> order by <e>)|<e> collate nocase|<F>|<F>|<F>|{fn <f>(<e>, <e>)}|{fn <f>(<e>)}
			F: <c>::<y>|(<e>)::<y>|<e> + interval '1 month 2 hours'|interval <v> day|<e> * <v>::interval|extract(day from <e>)|\
			<e> at time zone 'Europe/Berlin'|<e> ~ '^[a-z]+(-[a-z]+)*$'|<e> = any (array[<e>, <e>])|position(<e> in <e>)|now()|\
			substring(<e> from <e> for <e>)|trim(both <e> from <e>)|date_trunc('week', <e>)|greatest(<e>, <e>)|left(<e>, <e>)|\
			split_part(<e>, <e>, <e>)|nextval('s')|setval('s', <e>)|currval(<v>)|default|date <v>|initcap(<e>)
			o: +|-|*|/|%|=|<>|>=|>|and|or|is|is not|like|ilike|->>|¦¦
			c: price|qty|name|created|id|born|paid|code|seen|data|ratio|i.price|item.created|"name"|rowid|a
			v: §|1|?|0|19.99|-0.005|1e400|1e-999999999|9223372036854775808|0x1F|1_000|null|true|:n|?2|''|'true'|'%ü_'|'12.5'|x'00'|\
			'2026-11-21'|'2026-11-21 14:30:00'|'2026-11-21T14:30:00+02:00'|'0000-13-41 25:61'|'14:30'|'\\x0g'|'{"a": 1}'|\
			'123E4567-E89B-12D3-A456-426614174000'|current_timestamp|current_date|{d '2026-1-2'}|{ts '2026-11-21 14:30:00.5'}
			f: abs|sum|avg|min|max|count|round|lower|upper|coalesce|nullif|iif|mod|date|datetime|strftime|length|concat|\
			floor|ceil|trunc|substr|lag|group_concat|json_object|locate|julianday|unixepoch|sign|total|ifnull"""
		.lines()
		.toList();

	private static final List<String> PIECES = List.of("'", "\"", "`", "[", "]", "(", ")", "{", "}", ";", ",", ".",
			"--", "/*", "*/", "/", "*", "-", "\n", " ", "?", "?0", "?999999", ":", "::", "$a(", "@", "x'", "1e", "+",
			"é", "\0", "\uFEFF", " end", " begin ", "create trigger ", "explain ", " select ", " constraint ",
			" not null ", " default ", " identity", " primary key", " for update", " fetch first ", " rows ",
			" having ", "§", "$$", "$a$", "E'", "\\", "\r", "#");

	private static final int MAX_RULES = 60;

	private final IntUnaryOperator choices;

	private int rules;

	/**
	 * Create a generator.
	 * @param choices returns a number from 0 to below its argument
	 */
	RandomSql(IntUnaryOperator choices) {
		this.choices = choices;
	}

	/**
	 * Return a statement, which is well-formed or nearly so.
	 */
	String statement() {
		this.rules = 0;
		return expand('S');
	}

	/**
	 * Return some statements with parts cut out and others put in.
	 */
	String damagedScript() {
		StringBuilder text = new StringBuilder(statement());
		for (int more = choose(3); more > 0; more--) {
			text.append(";\n").append(statement());
		}
		for (int damages = choose(6); damages >= 0; damages--) {
			int start = choose(text.length() + 1);
			text.replace(start, start + choose(2) * choose(12), PIECES.get(choose(PIECES.size())));
		}
		return text.toString();
	}

	private String expand(char name) {
		String rule = RULES.stream().filter((each) -> each.charAt(0) == name).findFirst().orElseThrow();
		String[] alternatives = rule.substring("S: ".length()).split("\\|");
		String form = alternatives[(++this.rules > MAX_RULES) ? 0 : choose(alternatives.length)];
		StringBuilder text = new StringBuilder();
		int index = 0;
		while (index < form.length()) {
			boolean isRule = form.charAt(index) == '<' && form.startsWith(">", index + 2);
			text.append(isRule ? expand(form.charAt(index + 1)) : form.charAt(index));
			index += isRule ? 3 : 1;
		}
		return text.toString().replace('¦', '|');
	}

	private int choose(int bound) {
		return this.choices.applyAsInt(bound);
	}

}
