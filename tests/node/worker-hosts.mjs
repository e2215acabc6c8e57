// What ordinary static hosts do to a site, for the worker's property test and for the tests in a browser (tests/page/host.mjs).

const SCRIPT = '<script defer src="/analytics.js"></script>';

/** How they change the HTML at an address. */
export const EDITS = {
  nothing: (html) => html,
  comments: (html) => `\n<!-- hosted here -->${html.replace(/<meta charset[^>]*>/, "$&<!-- hosted here -->")}<!-- 3 ms -->\n`,
  scripts: (html) => SCRIPT + html.replace(/<\/(head|body|html)>/g, `${SCRIPT}$&`) + SCRIPT,
  links: (html, address) =>
    html.replace(/(<a [^>]*?href=)"([\w./-]+)"/g, (_, tag, to) => `${tag}'${new URL(to, address).pathname.replace(/\.html$/, "")}'`),
  "e-mail addresses": (html) => html.replace(/\w+@\w+\.example/g, '<a href="/email-protection">[email protected]</a>'),
};

const stemOf = (path) => path.replace(/(\/|\.html)$/, "");

/** At which path they serve a page, given its own and the one that was asked for. */
export const ADDRESSES = {
  "adds a folder's slash": (own) => own,
  "never redirects": (_, asked) => asked,
  "strips .html": (own) => own.replace(/\.html$/, ""),
  "strips slashes and .html": stemOf,
  "replaces .html with a slash": (own) => own && `${stemOf(own)}/`,
};

/** The own path of the page that a host finds for a path, if any. A file wins over a folder, as on Netlify. */
export const pageAt = (path, exists) => [`${stemOf(path)}.html`, path && `${stemOf(path)}/`].find(exists);
