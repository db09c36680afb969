// Signs requests with Ed25519 (RFC 9421). The web console serves this file too, so it imports nothing.

const KEY_ID_PREFIX = 'tallystick:key:1:';
const NONCE_BYTES = 16;
const utf8 = new TextEncoder();

/**
 * @typedef {object} Key
 * @property {string} id 32 hex digits, as `tallystick key show` prints them
 * @property {Parameters<typeof globalThis.crypto.subtle.sign>[1]} secret a `CryptoKey`, which only the DOM's types name. It
 *   signs, but cannot be exported
 */

/** @typedef {Uint8Array<ArrayBuffer>} Bytes */

/**
 * Reads a private key in PKCS #8 PEM, as `tallystick key create` and OpenSSL write it.
 *
 * @param {string} text
 * @returns {Promise<Key>}
 */
export async function readKey(text) {
  if (!globalThis.crypto?.subtle) {
    throw new Error('Browsers sign only on pages served over HTTPS or from this machine (localhost).');
  }
  const pem = /-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\s]+)-----END PRIVATE KEY-----/.exec(text);
  if (!pem) {
    throw new Error(text.includes('BEGIN ENCRYPTED PRIVATE KEY')
      ? 'This key is encrypted; openssl pkey writes a plain copy.' : 'This file holds no private key in PKCS #8 PEM.');
  }
  let document;
  try {
    document = fromBase64(pem[1].replace(/\s/g, ''));
    // The id requires the public key, which only an exportable key reveals. That copy is dropped at once.
    const exportable = await crypto.subtle.importKey('pkcs8', document, 'Ed25519', true, ['sign']);
    const { x = '' } = await crypto.subtle.exportKey('jwk', exportable);
    const publicKey = fromBase64(x.replaceAll('-', '+').replaceAll('_', '/'));
    const digest = await sha256(Uint8Array.of(...utf8.encode(KEY_ID_PREFIX), ...publicKey));
    const secret = await crypto.subtle.importKey('pkcs8', document, 'Ed25519', false, ['sign']);
    return { id: toHex(digest.slice(0, 16)), secret };
  } catch {
    throw new Error('This is no Ed25519 key, or this browser cannot sign with one.');
  } finally {
    document?.fill(0);
  }
}

/**
 * The signature of bytes, in base64.
 *
 * @param {Key} key
 * @param {Bytes} bytes
 */
export async function sign(key, bytes) {
  return toBase64(await crypto.subtle.sign('Ed25519', key.secret, bytes));
}

/**
 * The header fields that sign a request.
 *
 * @param {Key} key
 * @param {string} method in upper case
 * @param {URL} url exactly as it is sent
 * @param {string} [body]
 * @param {{created?: number, nonce?: string}} [fixed] seconds since 1970, and 1 to 64 of `A-Z a-z 0-9 - _`; by
 *   default the current time and a random nonce
 * @returns {Promise<Record<string, string>>}
 */
export async function signRequest(key, method, url, body, fixed = {}) {
  const { created = Math.floor(Date.now() / 1000), nonce = toHex(crypto.getRandomValues(new Uint8Array(NONCE_BYTES))) } = fixed;
  /** @type {Record<string, string>} */
  const headers = {};
  const components = [['@method', method], ['@path', url.pathname]];
  if (url.search) {
    components.push(['@query', url.search]);
  }
  if (body !== undefined) {
    headers['Content-Digest'] = `sha-256=:${toBase64(await sha256(utf8.encode(body)))}:`;
    components.push(['content-digest', headers['Content-Digest']]);
  }
  const covered = components.map(([name]) => `"${name}"`).join(' ');
  const parameters = `(${covered});created=${created};nonce="${nonce}";keyid="${key.id}";alg="ed25519"`;
  const base = [...components, ['@signature-params', parameters]].map(([name, value]) => `"${name}": ${value}`).join('\n');
  headers['Signature-Input'] = `sig1=${parameters}`;
  headers.Signature = `sig1=:${await sign(key, utf8.encode(base))}:`;
  return headers;
}

/** @param {Bytes} bytes */
export const sha256 = async (bytes) => new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));

/** @param {Bytes | ArrayBuffer} bytes */
export function toHex(bytes) {
  return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** @param {string} text */
export function fromBase64(text) {
  return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
}

/** @param {Bytes | ArrayBuffer} bytes */
export function toBase64(bytes) {
  return btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''));
}
