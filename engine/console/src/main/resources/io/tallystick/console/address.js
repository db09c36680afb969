// The part of the address after `#`: `#/page/id?parameters`. It holds all state of a page, so that it can be shared.

/** @returns {{name: string, id: string | null, parameters: URLSearchParams}} */
export function address() {
  const [path, ...query] = location.hash.replace(/^#\/?/, '').split('?');
  const [name, ...rest] = path.split('/');
  return { name, id: rest.length ? decoded(rest.join('/')) : null, parameters: new URLSearchParams(query.join('?')) };
}

function decoded(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    // A typed percent sign.
    return text;
  }
}

/**
 * The current address with other parameters.
 *
 * @param {Record<string, string | number | null>} changes null and the empty text remove a parameter
 */
export function addressWith(changes) {
  const { parameters } = address();
  for (const [name, value] of Object.entries(changes)) {
    if (value === null || value === '') parameters.delete(name);
    else parameters.set(name, value);
  }
  const query = parameters.toString();
  return `${location.hash.split('?')[0] || '#/'}${query ? '?' : ''}${query}`;
}

/**
 * Stores parameters in the address without opening the page again.
 *
 * @param {Record<string, string | number | null>} changes
 */
export function remember(changes) {
  history.replaceState(history.state, '', addressWith(changes));
}
