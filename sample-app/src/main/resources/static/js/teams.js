import { element, keepingChoices, updateChildren } from './dom.js';
import { employeeForm, fullName, teamForm } from './forms.js';
import { newKey, request } from './http.js';
import { act, onSubmit } from './page.js';

const cards = document.getElementById('teams');
const choice = document.getElementById('team');

let shown = { teams: [], employees: [] };
let changed = new Set();

/**
 * Lets the links in the cards open the forms.
 */
export function enableTeams() {
	cards.addEventListener('click', (event) => {
		const { employee, team } = event.target.dataset;
		if (employee || team) {
			event.preventDefault();
			const [form, records] = employee ? [employeeForm, shown.employees] : [teamForm, shown.teams];
			form.edit(records.find(({ id }) => String(id) === (employee ?? team)));
		}
	});
}

export function shownTeams() {
	return shown.teams;
}

/**
 * Shows teams and employees, and marks those that were changed since the last commit.
 */
export function showTeams(teams, employees, uncommitted) {
	shown = { teams, employees };
	changed = new Set(uncommitted.map(({ table, from, to }) => {
		const row = to ?? from;
		return table === 'team_member' ? `team ${row.team_id}` : `${table} ${row.id}`;
	}));
	const placed = new Set(teams.flatMap((team) => team.members).map((person) => person.id));
	const others = employees.filter((person) => !placed.has(person.id));
	const all = teams.map((team) => teamCard(team, employees));
	if (others.length > 0) {
		all.push(card('no-team', 'Without a team', false, others, (person) => personItem(person)));
	}
	keepingChoices(cards, () => updateChildren(cards, all));
	cards.setAttribute('aria-busy', 'false');
	showChoice(teams);
}

/**
 * Lists the teams for a new employee. A chosen one stays even if it is gone, so that the employee is not
 * silently added without it.
 */
function showChoice(teams) {
	const chosen = choice.selectedOptions[0];
	const options = [choice.options[0], ...teams.map((team) => element('option', { value: team.id }, team.name))];
	updateChildren(choice, options.some(({ value }) => value === chosen.value) ? options : [...options, chosen]);
	choice.value = chosen.value;
}

function teamCard(team, employees) {
	const inTeam = new Set(team.members.map((person) => person.id));
	const candidates = employees.filter((person) => !inTeam.has(person.id));
	const created = card(cardId(team), team.name, changed.has(`team ${team.id}`), team.members, (person) => memberItem(team, person));
	created.querySelector('.card-head').append(
		element('a', { href: '#team-form', 'data-team': team.id, 'aria-label': `Edit the team ${team.name}` }, 'Edit'));
	if (candidates.length > 0) {
		created.append(joinForm(team, candidates));
	}
	return created;
}

function card(id, name, isChanged, people, toItem) {
	return element('article', { class: 'card', 'aria-labelledby': id },
		element('div', { class: 'card-head' },
			element('h3', { id, tabindex: '-1' }, name, ...mark(isChanged)),
			element('span', { class: 'badge' }, people.length === 1 ? '1 person' : `${people.length} people`)),
		element('ul', { class: 'people' }, ...people.map(toItem)));
}

function personItem(person, ...more) {
	const initials = [person.firstName, person.lastName].map((word) => [...word][0] ?? '').join('');
	const edit = element('a', { href: '#employee-form', 'data-employee': person.id,
		'aria-label': `Edit ${fullName(person)}` }, 'Edit');
	return element('li', { class: 'person' },
		element('span', { class: 'initials', 'aria-hidden': 'true' }, initials),
		element('div', {},
			element('div', {}, fullName(person), ...mark(changed.has(`employee ${person.id}`))),
			element('div', { class: 'title' }, `${person.title}, since ${person.startDate.substring(0, 4)}`)),
		edit, ...more);
}

function mark(isChanged) {
	return isChanged ? [' ', element('span', { class: 'badge changed' }, 'not committed')] : [];
}

function memberItem(team, person) {
	const button = element('button',
		{ type: 'button', class: 'quiet', 'aria-label': `Remove ${fullName(person)} from ${team.name}` }, '×');
	const keys = new Map();
	button.addEventListener('click', () => act(button, () => changeMember('DELETE', team, person, keys)));
	return personItem(person, button);
}

function joinForm(team, candidates) {
	const id = `join-${team.id}`;
	const select = element('select', { id }, ...candidates.map((person) =>
		element('option', { value: person.id }, fullName(person))));
	const button = element('button', { type: 'submit' }, 'Add');
	const form = element('form', { class: 'join' },
		element('label', { for: id, class: 'visually-hidden' }, `Person to add to ${team.name}`), select, button);
	const keys = new Map();
	onSubmit(form, () => changeMember('PUT', team, candidates[select.selectedIndex], keys));
	return form;
}

/**
 * Adds or removes a member. The keys are those of a control's attempts that have failed, by person.
 */
async function changeMember(method, team, person, keys) {
	keys.set(person.id, keys.get(person.id) ?? newKey());
	await request(method, `api/teams/${team.id}/members/${person.id}`, undefined, { key: keys.get(person.id) }).catch((error) => {
		throw error.status === 404 && !error.isMissingBranch
			? new Error(`Nothing was changed: someone else has deleted ${fullName(person)} or the team ${team.name}`) : error;
	});
	keys.delete(person.id);
	document.getElementById(cardId(team))?.focus();
	return `${fullName(person)} ${method === 'PUT' ? 'joined' : 'left'} ${team.name}`;
}

function cardId(team) {
	return `team-${team.id}`;
}
