import { element } from './dom.js';
import { request } from './http.js';

const REFRESH_MILLISECONDS = 3000;

const panel = document.getElementById('cluster');
const link = document.getElementById('cluster-link');
const trouble = document.getElementById('cluster-trouble');
const facts = document.getElementById('cluster-facts');
const care = document.getElementById('cluster-care');
const nodes = document.getElementById('nodes');

/**
 * Shows the cluster and refreshes the view. Does nothing if the application does not have
 * this endpoint (404).
 */
export async function watchCluster() {
	if (document.hidden || await refresh()) {
		setTimeout(watchCluster, REFRESH_MILLISECONDS);
	}
}

async function refresh() {
	try {
		showCluster(await request('GET', 'actuator/dqlite'));
	}
	catch (error) {
		if (error.status === 404) {
			panel.hidden = link.hidden = true;
			return false;
		}
		trouble.textContent = `${error.message}. Trying again …`;
		trouble.hidden = panel.hidden = false;
	}
	return true;
}

function showCluster(cluster) {
	panel.hidden = link.hidden = false;
	trouble.hidden = Boolean(cluster.leader) && !cluster.warning;
	if (!cluster.leader) {
		trouble.textContent = 'The cluster has no leader. Trying again …';
		return;
	}
	trouble.textContent = cluster.warning ?? '';
	facts.textContent = `Database “${cluster.database}”, SQLite ${cluster.sqliteVersion}, `
		+ `driver ${cluster.driverVersion}`;
	nodes.replaceChildren(...cluster.nodes.map(nodeRow));
	care.textContent = [backupText(cluster.backup), certificateText(cluster.certificate)].join(' ').trim();
	care.hidden = !care.textContent;
}

function backupText(backup) {
	if (!backup) {
		return '';
	}
	const newest = backup.newest ? `Newest backup: ${new Date(backup.newest).toLocaleString()}.` : 'No backup yet.';
	return backup.problem ? `${newest} ${backup.problem}` : newest;
}

function certificateText(certificate) {
	if (!certificate) {
		return '';
	}
	return certificate.problem
		?? `First certificate to expire: ${certificate.subject}, ${new Date(certificate.expires).toLocaleString()}.`;
}

function nodeRow(node) {
	const role = element('td', {}, node.role);
	if (node.leader) {
		role.append(' ', element('span', { class: 'badge' }, 'leader'));
	}
	const failed = node.state !== 'ok' && node.state !== 'unknown';
	const state = failed ? element('span', { class: 'badge removed' }, node.state) : node.state;
	return element('tr', {}, element('td', {}, node.address), role, element('td', {}, state));
}
