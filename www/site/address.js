// Hosts add and remove the last slash and `.html`, but a page's relative links need its own address. A redirect could go in a circle
// with the host's, so this only corrects the address. It is an inline script, before the first link.
{
  const address = new URL(location.href);
  /** The name without `.html`, unless the page is the index of a folder. */
  const { file } = document.documentElement.dataset;
  if (file) address.pathname = address.pathname.replace(RegExp(`/${file}(/|/index.html)?$`), `/${file}.html`);
  else if (!/(\/|\/index|\.html)$/.test(address.pathname)) address.pathname += "/";
  if (address.href !== location.href) history.replaceState(history.state, "", address);
}
