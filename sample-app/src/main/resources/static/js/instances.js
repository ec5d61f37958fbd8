/**
 * The instances of "mvn spring-boot:run -Pcluster", each with its name, its URL and the address of its node.
 * Empty if the sample was started in another way.
 */
export const instances = await fetch('actuator/info')
	.then((response) => response.json())
	.then((info) => (info.instances ?? []).map((instance, index) => ({ ...instance, name: `Instance ${index + 1}` })))
	.catch(() => []);

/**
 * The instance that gets the requests of this page. Undefined unless the page came directly from one of them.
 */
export let current = instances.find((instance) => new URL(instance.url).port === location.port);

/**
 * Sends later requests and the links of the page to the next instance, because this one did not respond.
 */
export function leave(instance) {
	if (instance && instance === current) {
		current = instances[(instances.indexOf(instance) + 1) % instances.length];
		document.querySelectorAll('a:not([href^="#"])').forEach((link) => link.href = new URL(link.pathname, current.url));
	}
}

export function instanceOf(address) {
	return instances.find((instance) => instance.node === address);
}

export function nameOf(address) {
	return instanceOf(address)?.name ?? address;
}
