import { element, keepingChoices, notify, updateChildren, whileDisabled } from './dom.js';
import { request } from './http.js';
import { showVersions } from './versions.js';

const cards = document.getElementById('teams');
const choice = document.getElementById('team');

let changed = new Set();
let loading = Promise.resolve();

/**
 * Returns the full name of an employee.
 */
export function fullName(person) {
	return `${person.firstName} ${person.lastName}`.trim();
}

/**
 * Loads and shows teams and employees, and marks those that were changed since the last commit.
 * With keepInput, open questions of a merge or a revert stay.
 */
export function showTeams({ keepInput = false } = {}) {
	// one after the other, or a slow answer could replace a newer one
	const next = () => load(keepInput);
	loading = loading.then(next, next);
	return loading;
}

async function load(keepInput) {
	const [teams, employees] = await Promise.all([
		request('GET', 'api/teams/summary'),
		request('GET', 'api/employees')
	]);
	changed = await showVersions(teams, employees, keepInput);
	const placed = new Set(teams.flatMap((team) => team.members).map((person) => person.id));
	const others = employees.filter((person) => !placed.has(person.id));
	const shown = teams.map((team) => teamCard(team, employees));
	if (others.length > 0) {
		shown.push(card('no-team', 'Without a team', false, others, (person) => personItem(person)));
	}
	keepingChoices(cards, () => updateChildren(cards, shown));
	cards.setAttribute('aria-busy', 'false');
	showChoice(teams);
}

function showChoice(teams) {
	const chosen = choice.value;
	const options = teams.map((team) => element('option', { value: team.id }, team.name));
	updateChildren(choice, [choice.options[0], ...options]);
	choice.value = teams.some((team) => String(team.id) === chosen) ? chosen : '';
}

function teamCard(team, employees) {
	const inTeam = new Set(team.members.map((person) => person.id));
	const candidates = employees.filter((person) => !inTeam.has(person.id));
	const created = card(cardId(team), team.name, changed.has(`team ${team.id}`), team.members, (person) => memberItem(team, person));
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
	button.addEventListener('click', () => whileDisabled(button, () => changeMember('DELETE', team, person,
		`${fullName(person)} left ${team.name}`)));
	return personItem(person, button);
}

function joinForm(team, candidates) {
	const id = `join-${team.id}`;
	const select = element('select', { id }, ...candidates.map((person) =>
		element('option', { value: person.id }, fullName(person))));
	const button = element('button', { type: 'submit' }, 'Add');
	const form = element('form', { class: 'join' },
		element('label', { for: id, class: 'visually-hidden' }, `Person to add to ${team.name}`), select, button);
	form.addEventListener('submit', (event) => {
		event.preventDefault();
		const person = candidates[select.selectedIndex];
		whileDisabled(button, () => changeMember('PUT', team, person, `${fullName(person)} joined ${team.name}`));
	});
	return form;
}

async function changeMember(method, team, person, message) {
	await request(method, `api/teams/${team.id}/members/${person.id}`);
	await showTeams();
	notify(message);
	document.getElementById(cardId(team))?.focus();
}

function cardId(team) {
	return `team-${team.id}`;
}
