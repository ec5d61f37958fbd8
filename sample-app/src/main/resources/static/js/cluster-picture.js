import { shape } from './dom.js';
import { instanceOf } from './instances.js';

const picture = document.getElementById('members');

let drawn;

/**
 * Draws the members in a ring, with a line from the leader to each of the others.
 */
export function drawMembers(members) {
	const description = members.map((member) => `${member.address}: ${caption(member)}`).join('; ');
	if (description === drawn) {
		return;
	}
	drawn = description;
	const placed = members.map((member, index) => ({ ...member, ...place(index, members.length) }));
	const leader = placed.find((member) => member.leader);
	const followers = leader ? placed.filter((member) => member !== leader) : [];
	picture.setAttribute('aria-label', description);
	picture.replaceChildren(
		...followers.map(({ x, y, state }) => shape('path', { class: `link ${state}`, d: `M${leader.x} ${leader.y}L${x} ${y}` })),
		...placed.map((member) => drawMember(member, Math.min(1, 3 / members.length))));
}

function place(index, count) {
	const angle = 2 * Math.PI * index / count;
	const radius = count > 1 ? 1 : 0;
	// a triangle has no corner at the bottom, so its centre is lower
	const [centre, height] = count === 3 ? [205, 132] : [170, 105];
	return { x: 220 + 158 * radius * Math.sin(angle), y: centre - height * radius * Math.cos(angle) };
}

function caption({ leader, role, state }) {
	if (state === 'ok') {
		return leader ? 'leader' : role;
	}
	return leader ? `leader, ${state}` : state;
}

function drawMember(member, scale) {
	return shape('g', {
		class: `member ${member.state}${member.leader ? ' leader' : ''}`,
		transform: `translate(${member.x} ${member.y}) scale(${scale})`,
	},
	shape('rect', { x: -74, y: -63, width: 148, height: 126, rx: 16 }),
	shape('path', { d: 'M-15-44a15 5 0 0 0 30 0a15 5 0 0 0-30 0v22a15 5 0 0 0 30 0v-22m0 11a15 5 0 0 1-30 0' }),
	shape('text', { y: 6, class: 'name' }, instanceOf(member.address)?.name ?? 'Node'),
	shape('text', { y: 24, class: 'address' }, member.address),
	shape('text', { y: 48, class: 'state' }, caption(member)));
}
