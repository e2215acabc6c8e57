// What `cargo xtask serve` has in the place of the site's worker. A site that was once hosted at the same port, and whose worker lacks
// `isReplacedByServe`, would go on answering from its cache. The browser takes this for its next version, which removes that site and
// reloads its tabs. It isn't bundled, so it can't import.

const remover = /** @type {ServiceWorkerGlobalScope} */ (/** @type {unknown} */ (self));

async function removeSite() {
  const { registration, clients } = remover;
  await registration.unregister();
  const ours = (await caches.keys()).filter((name) => name.startsWith(`raft-playground ${registration.scope} `));
  await Promise.all(ours.map((name) => caches.delete(name)));
  for (const tab of await clients.matchAll({ type: "window" })) tab.navigate(tab.url);
}

remover.addEventListener("install", () => remover.skipWaiting());
remover.addEventListener("activate", (event) => event.waitUntil(removeSite()));
