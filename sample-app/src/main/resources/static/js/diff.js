import { element } from './dom.js';

const names = { team_id: new Map(), employee_id: new Map() };
const KINDS = { added: 'New', changed: 'Changed', removed: 'Deleted' };

/**
 * Stores the names of teams and employees, which are shown instead of their IDs.
 */
export function learnNames(teams, employees, { onlyUnknown = false } = {}) {
	for (const [known, records] of [[names.team_id, teams], [names.employee_id, employees]]) {
		records.filter(({ id }) => !onlyUnknown || !known.has(id)).forEach(({ id, name }) => known.set(id, name));
	}
}

/**
 * Creates a table of changed rows with their old and new cells.
 */
export function diffTable(caption, changes) {
	// rows of another branch or of the past
	for (const { table, from, to } of changes) {
		const row = to ?? from;
		if (!names[`${table}_id`]?.has(row.id)) {
			names[`${table}_id`]?.set(row.id, rowName(table, row));
		}
	}
	return element('table', { class: 'diff' },
		element('caption', {}, caption),
		element('thead', {}, element('tr', {}, ...['Cell', 'Before', 'After'].map((title) =>
			element('th', { scope: 'col' }, title)))),
		...changes.map(rowGroup));
}

function rowGroup(change) {
	const kind = !change.from ? 'added' : !change.to ? 'removed' : 'changed';
	const columns = Object.keys(change.to ?? change.from)
		.filter((column) => column !== 'id' && change.from?.[column] !== change.to?.[column]);
	const head = element('th', { scope: 'rowgroup', colspan: 3 },
		element('span', { class: `badge ${kind}` }, KINDS[kind]), ' ', rowName(change.table, change.to ?? change.from));
	return element('tbody', {}, element('tr', {}, head), ...columns.map((column) => element('tr', {},
		element('td', {}, words(column)),
		element('td', {}, ...(change.from ? [element('del', {}, cellText(change.from, column))] : [])),
		element('td', {}, ...(change.to ? [element('ins', {}, cellText(change.to, column))] : [])))));
}

/**
 * Returns the text of a cell.
 */
export function cellText(row, column) {
	return column in names ? names[column].get(row[column]) ?? `a deleted ${words(column)}` : String(row[column] ?? '');
}

/**
 * Returns the display name of a row.
 */
export function rowName(table, row) {
	if (table === 'team_member') {
		return `${cellText(row, 'employee_id')} in ${cellText(row, 'team_id')}`;
	}
	const name = [row.first_name, row.last_name, row.name].filter(Boolean).join(' ');
	return name || words(table);
}

/**
 * Returns the name of a table or column as words.
 */
export function words(name) {
	return name.replace(/_id$/, '').replaceAll('_', ' ');
}

/**
 * Returns a number of rows as words.
 */
export function rowCount(count) {
	return `${count} ${count === 1 ? 'row' : 'rows'}`;
}
