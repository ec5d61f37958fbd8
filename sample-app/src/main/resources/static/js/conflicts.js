import { cellText, rowName, words } from './diff.js';
import { element } from './dom.js';

/**
 * Creates a question for each cell in conflict. The labels say where the two values come from.
 */
export function questions(conflicts, ours, theirs) {
	return conflicts.flatMap((conflict) => conflict.cells.map((cell) => question(conflict, cell, ours, theirs)));
}

function question(conflict, cell, ours, theirs) {
	const isRow = cell === '*';
	// the deletion of the memberships is no conflict, and so is always taken over
	const kept = (row) => `${rowName(conflict.table, row)}, without the earlier ${conflict.table === 'team' ? 'members' : 'teams'}`;
	const text = (row) => !row ? 'deleted' : isRow ? kept(row) : cellText(row, cell);
	const name = rowName(conflict.table, conflict.base ?? conflict.ours ?? conflict.theirs);
	const answer = (side, label, row) => element('label', {},
		element('input', { type: 'radio', required: '', name: `${conflict.id} ${cell}`, value: side }),
		` ${text(row)} `, element('span', { class: 'title' }, `(${label})`));
	return element('fieldset', {},
		element('legend', {}, `${name}: ${isRow ? 'keep or delete' : words(cell)}`),
		answer('OURS', ours, conflict.ours), answer('THEIRS', theirs, conflict.theirs));
}

/**
 * Returns the answers to the questions in a form, or undefined if it has none.
 */
export function decisions(form) {
	let chosen;
	for (const input of form.querySelectorAll('input:checked')) {
		const [conflict, cell] = input.name.split(' ');
		((chosen ??= {})[conflict] ??= {})[cell] = input.value;
	}
	return chosen;
}
