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
export function readKey(text: string): Promise<Key>;
/**
 * The signature of bytes, in base64.
 *
 * @param {Key} key
 * @param {Bytes} bytes
 */
export function sign(key: Key, bytes: Bytes): Promise<string>;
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
export function signRequest(key: Key, method: string, url: URL, body?: string, fixed?: {
    created?: number;
    nonce?: string;
}): Promise<Record<string, string>>;
/** @param {Bytes | ArrayBuffer} bytes */
export function toHex(bytes: Bytes | ArrayBuffer): string;
/** @param {string} text */
export function fromBase64(text: string): Uint8Array<ArrayBuffer>;
/** @param {Bytes | ArrayBuffer} bytes */
export function toBase64(bytes: Bytes | ArrayBuffer): string;
export function sha256(bytes: Bytes): Promise<Uint8Array<ArrayBuffer>>;
export type Key = {
    /**
     * 32 hex digits, as `tallystick key show` prints them
     */
    id: string;
    /**
     * a `CryptoKey`, which only the DOM's types name. It
     * signs, but cannot be exported
     */
    secret: Parameters<typeof globalThis.crypto.subtle.sign>[1];
};
export type Bytes = Uint8Array<ArrayBuffer>;
