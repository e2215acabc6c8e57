// A server shows 404.html at any address, so the page has to find the top folder of the site for its links.
for (let folder = new URL(".", location.href); ; folder = new URL("..", folder)) {
  const answer = await fetch(new URL("header.js", folder), { method: "HEAD" });
  if (answer.ok) {
    for (const link of document.querySelectorAll("a")) link.href = new URL(`.${link.getAttribute("href")}`, folder).href;
  }
  if (answer.ok || folder.pathname === "/") break;
}

// Only a module can wait at its top level.
export {};
