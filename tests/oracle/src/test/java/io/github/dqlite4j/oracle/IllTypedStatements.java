package io.github.dqlite4j.oracle;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Puts operands of any type into each place of a statement, and names columns where they
 * may not stand. Every other script leaves the table empty, because such a statement must
 * fail before it reads a row.
 */
final class IllTypedStatements implements Script {

	private static final String TABLE = "create table t (id bigint primary key, qty int, price numeric(10,2), total numeric(30,4), "
			+ "ratio double precision, code varchar(9), name text, active boolean, due date, created timestamp, seen timestamptz, "
			+ "ref uuid, doc jsonb, tags text[], nums int[], mood mood)";

	private static final String ROWS = "insert into t values "
			+ "(1, 9, 0.25, 9.5, 0.5, '9', '12x', true, '2024-03-01', '2024-03-01 10:00', '2024-03-01 10:00Z', "
			+ "'00000000-0000-0000-0000-000000000007', '[7]', '{7,x}', '{1,7}', 'sad'), "
			+ "(2, 100, 7.00, 100, 64, '100', 'true', false, '2031-12-24', '2031-12-24 00:00', '2031-12-24 00:00Z', "
			+ "'a0000000-0000-0000-0000-00000000000b', '[\"12x\"]', '{}', '{50}', 'glad'), "
			+ "(3, 1, 50.50, 1, 1, '1', 'x', true, null, null, null, null, null, null, null, null)";

	private static final List<String> COLUMNS = List.of("id", "qty", "price", "total", "ratio", "code", "name",
			"active", "due", "created", "seen", "ref", "doc", "tags", "nums", "mood");

	private static final List<String> CALCULATED = List.of("substr(name, 1, 3)", "(doc ->> 0)", "(qty + 1)",
			"lower(code)", "(qty > 1)", "coalesce(code, '0')", "(code || '')", "(price * 2)", "(due + 1)",
			"(select max(x.code) from t x)", "length(name)");

	private static final List<String> CONSTANTS = List.of("0", "1", "50", "1.5", "'7'", "'x'", "'0,5'", "''", "true",
			"'2024-03-01'", "date '2024-03-01'", "'glad'");

	private static final List<String> PARAMETERS = List.of("?{String x}", "?{String 7}", "?{String 0,5}",
			"?{String 1.5}", "?{String }", "?{String 2024-03-01}", "?{Integer 1}", "?{Long 50}", "?{BigDecimal 1.5}",
			"?{Boolean true}", "?{LocalDate 2024-03-01}", "?{LocalDateTime 2024-03-01T10:00}",
			"?{UUID 00000000-0000-0000-0000-000000000007}");

	/**
	 * {@code §} is any operand, {@code ¤} one that reads the row, {@code ¢} a column,
	 * {@code £} a literal, and {@code {a|b}} a choice.
	 */
	private static final List<String> FORMS = List.of("select id from t where ¤ {=|<>|<|>=} §",
			"select id from t where § {=|>} ¤", "delete from t where ¤ {=|<|>} §",
			"select id from t where ¤ {in|not in} (§, §)", "select id from t where ¤ between § and §",
			"select id from t where ¤ is distinct from §", "select id from t where ¤ in (select ¤ from t)",
			"select id from t where ¤ {= any|> all} (select ¤ from t)", "select id from t where § = any ({tags|nums})",
			"select id from t where (id, ¤) > (1, §)", "select a.id, b.id from t a join t b on a.¢ = b.¢",
			"select id from (select ¢ k, id from t) a join (select ¢ k from t) b using (k)",
			"select id from t where {|not |active and |active or }¤", "select id from t where ¤ is {true|not false}",
			"select id, case when ¤ then 1 end from t", "select id, case ¤ when § then 1 end from t",
			"select id, ¤ {+|-|*|%} § from t", "select id, - ¤ from t", "select id, ¤ {&|<<} § from t",
			"select id from t where ¤ {like|ilike|~} {'1%'|'%x%'|§}", "select id from t where ¤ {@>|&&} §",
			"select id, {coalesce|nullif|greatest}(¤, §) from t",
			"select id, case when active then ¤ else § end from t",
			"select ¤ from t {union all|except} select § from t",
			"select id, cast(¤ as {integer|bigint|numeric|boolean|date|timestamp|uuid|double precision}) from t",
			"select id, {abs|round|lower|length|trim|md5|cardinality|jsonb_typeof}(¤) from t",
			"select id, {substr|left|round|strpos|repeat}(¤, {1|'1'|code|active}) from t",
			"select id, extract(year from ¤), date_trunc('month', ¤) is null from t",
			"select {sum|bool_or|max}(¤) from t", "select count(*) filter (where ¤) from t",
			"select id from t order by id limit {£|?{String x}|?{String 7}|?{Boolean true}}",
			"update t set ¢ = § returning *", "insert into t (id, ¢) select id + 10, § from t returning *",
			"insert into t (id, ¢) values (10, £) returning *", "select ¤ from t group by ¢",
			"select ¤, count(*) from t {|group by id|group by active}",
			"select active from t group by active {having ¤ is null|order by ¤}", "select distinct ¢ from t order by ¢",
			"select count(*) from (select distinct on (¢) 1 from t order by ¢) d",
			"select id from t where {count(*)|row_number() over ()} > 1", "select ¢ from t a, t b",
			"select k from (select ¢ k, ¢ k from t) d", "select ¢ k, ¢ k from t order by k",
			"select ¢ from t, unnest(array[1]) u(¢)", "alter table t add check (¢ {=|>} {£|¢} or id > 0)",
			"alter table t alter column ¢ set default {£|word}", "create index on t (id) where ¢ = £",
			"create view v as select id from t where ¢ > {£|¢}",
			"create table u (n {int|numeric(6,2)|boolean|date|uuid|text[]|varchr(9)} default {£|word})",
			"create table u (n {int|text|uuid|date} references t)");

	/**
	 * What PostgreSQL refuses and we may accept, with how PostgreSQL spells it.
	 */
	private static final List<Spelling> SINGLE_MEANINGS = List.of(
			// a parameter takes the type of its place, like a literal
			new Spelling(".*", "\\?\\{(?:String|UUID|LocalDate|LocalDateTime) (.*?)}", "'$1'"),
			new Spelling("(insert|update) .*", "\\?\\{\\w+ (.*?)}", "'$1'"),
			new Spelling(".*", "\\?\\{String ([\\d.]+)}", "$1"),
			// 0 and 1 are false and true
			new Spelling(".*", "\\?\\{Integer 1}|(?<![\\d.'-]|qty [>+] |then |name, )\\b1\\b(?![.'%])", "true"),
			new Spelling(".*", "(?<![\\d.'-]|>> |or id > )\\b0\\b(?![.',]\\d|')", "false"),
			new Spelling(".*", "\\?\\{Boolean true}|(?<!is |Boolean )\\btrue\\b", "1"),
			// a label is its text, unless its order counts
			new Spelling("(?!.*( [<>]=? |between|greatest|max\\(mood)).*", "\\bmood\\b", "mood::text"),
			new Spelling(".*", "max\\(ref\\)", "max(ref::text)"),
			new Spelling(".*", "max\\((active|\\(qty > 1\\))\\)", "bool_or($1) as max"),
			new Spelling(".*", "round\\((ratio), (.*?)\\)", "round($1::numeric, $2)::float8"),
			new Spelling(".*", "\\?\\{Boolean true}|\\btrue(?= from)", "1::bigint"),
			new Spelling(".*", "\\?\\{String (\\d+)}", "$1::bigint"),
			new Spelling(".*", "> \\(1, ([01])\\)", "> (1, '$1')"),
			new Spelling(".*(name|code) set.*", "default word", "default 'word'"),
			new Spelling("create index .*", "date '", "'"), new Spelling(".*", "distinct id from", "id from"));

	private static final Pattern CHOICE = Pattern.compile("(?<!\\?)\\{((?:[^{}]|\\?\\{[^}]*})*)}");

	private static final Pattern PLACE = Pattern.compile("[§¤¢£]");

	private final Dice dice;

	private final Iterator<Step> beginning;

	IllTypedStatements(long seed) {
		this.dice = new Dice(seed * 0x9E3779B97F4A7C15L);
		List<Step> steps = new ArrayList<>(
				List.of(Step.of("tables", "create type mood as enum ('sad', 'glad')", TABLE)));
		if (seed % 2 != 0) {
			steps.add(Step.of("rows", ROWS));
		}
		this.beginning = steps.iterator();
	}

	@Override
	public List<String> relations() {
		return List.of();
	}

	@Override
	public Step next(Map<String, List<String>> columns) {
		if (this.beginning.hasNext()) {
			return this.beginning.next();
		}
		String form = this.dice.among(FORMS);
		String chosen = CHOICE.matcher(form)
			.replaceAll((choice) -> Matcher.quoteReplacement(this.dice.of(choice.group(1).split("\\|", -1))));
		String sql = PLACE.matcher(chosen).replaceAll((place) -> Matcher.quoteReplacement(operand(place.group())));
		return new Step(form, List.of(sql, Step.ROLLBACK), meanings(sql));
	}

	private String operand(String place) {
		return switch (place) {
			case "¢" -> this.dice.among(COLUMNS);
			case "£" -> this.dice.among(CONSTANTS);
			case "¤" -> this.dice.among(this.dice.oneIn(4) ? CALCULATED : COLUMNS);
			default -> this.dice.oneIn(3) ? operand("¤") : this.dice.among(this.dice.oneIn(2) ? CONSTANTS : PARAMETERS);
		};
	}

	/**
	 * Return the statement with each combination of {@link #SINGLE_MEANINGS} spelled out.
	 */
	private static List<String> meanings(String sql) {
		Set<String> meanings = new LinkedHashSet<>(List.of(sql));
		for (Spelling spelling : SINGLE_MEANINGS) {
			if (sql.matches(spelling.statements())) {
				meanings.addAll(meanings.stream()
					.map((text) -> text.replaceAll(spelling.written(), spelling.meant()))
					.toList());
			}
		}
		return meanings.stream().skip(1).toList();
	}

	/**
	 * A replacement in the statements that match a regular expression.
	 */
	private record Spelling(String statements, String written, String meant) {
	}

}
