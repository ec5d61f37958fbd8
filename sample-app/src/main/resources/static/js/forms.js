import { Editor } from './editor.js';
import { request } from './http.js';
import { shownTeams } from './teams.js';

/**
 * Returns the full name of an employee.
 */
export function fullName(person) {
	return `${person.firstName} ${person.lastName}`.trim();
}

function idsOf(team) {
	return team.members.map(({ id }) => id);
}

export const employeeForm = new Editor({
	noun: 'employee',
	path: 'api/employees',
	nameOf: fullName,
	deletionQuestion: (person) => `Delete ${fullName(person)}, also from all teams?`,
	memberships: (person) => ({ teams: shownTeams().filter((team) => idsOf(team).includes(person.id)).map(({ id }) => id) }),
	async add(values, options) {
		const team = document.getElementById('team').selectedOptions[0];
		// one request, so that the employee is never saved without the team
		const path = team.value ? `api/teams/${team.value}/members` : 'api/employees';
		const added = await request('POST', path, values, options).catch((error) => {
			throw error.status === 404 && !error.isMissingBranch
				? new Error(`Nothing was saved: the team ${team.text} no longer exists. Choose another one`) : error;
		});
		return team.value ? `${fullName(added)} joined ${team.text}` : `${fullName(added)} was added without a team`;
	}
});

export const teamForm = new Editor({
	noun: 'team',
	path: 'api/teams',
	nameOf: (team) => team.name,
	deletionQuestion: (team) => `Delete the team ${team.name}? Its members remain employees.`,
	memberships: (team) => ({ members: shownTeams().filter(({ id }) => id === team.id).flatMap(idsOf) }),
	async add(values, options) {
		const { name } = await request('POST', 'api/teams', values, options);
		return `The team ${name} was added`;
	}
});
