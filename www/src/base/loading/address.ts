/**
 * Copes with a page that was opened as `https://name:password@host/`. Each address that is relative to such a page
 * inherits its login, although `location` hides it.
 */

/** Resolves an address, and removes the login. Throws if the address is malformed. */
export function withoutLogin(address: string | URL, base?: string): string {
  return Object.assign(new URL(address, base), { username: "", password: "" }).href;
}

/** `fetch` refuses an address with a login, and quotes it in its error. The browser sends the page's login anyway. */
export async function fetchFile(address: string | URL, options?: RequestInit): Promise<Response> {
  return fetch(withoutLogin(address, globalThis.document?.baseURI), options);
}

/** Returns the page's address with the query and the fragment of another. The history refuses a change of the login. */
export function forHistory(address: string | URL): string {
  const { search, hash } = new URL(address, location.href);
  return Object.assign(new URL(document.URL), { search, hash }).href;
}
