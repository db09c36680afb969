// The entry point in Node.js. Its HTTP modules accept certificates and report whether a request was sent; fetch does neither.
import { readFile, stat } from 'node:fs/promises';
import http from 'node:http';
import https from 'node:https';
import { platform } from 'node:process';
import { OPTIONS, REQUESTS_MAX } from './api.js';
import { checkedOptions } from './arguments.js';
import { Client as PortableClient } from './client.js';
import { NothingEntered } from './errors.js';
import { readKey } from './signer.js';
import { NoResponse } from './transport.js';

export * from './index.js';

const CONNECT_TIMEOUT_MS = 5_000;

/** The alerts of RFC 8446, 6.2, that refuse our certificate. In TLS 1.3 they arrive after our handshake has ended. */
const REFUSING_ALERT = /alert (bad certificate|unsupported certificate|certificate (revoked|expired|unknown|required)|unknown ca|access denied)/;

/** @typedef {Pick<import('node:tls').SecureContextOptions, 'ca' | 'cert' | 'key' | 'pfx' | 'passphrase'>} Tls */

export class Client extends PortableClient {
  #agent;

  /**
   * @param {string | URL} url such as `https://ledger.example:8443`
   * @param {import('./api.js').Options & {tls?: Tls}} [options] `tls` has the trusted CAs and the client's certificate
   */
  constructor(url, options = {}) {
    const { tls, ...portable } = checkedOptions(options, [...OPTIONS, 'tls']);
    const isSecure = new URL(url).protocol === 'https:';
    const agent = new (isSecure ? https : http).Agent({ ...tls, keepAlive: true, maxSockets: REQUESTS_MAX });
    super(url, { transport: transportFor(agent, isSecure), ...portable });
    this.#agent = agent;
  }

  /** @override */
  close() {
    this.#agent.maxFreeSockets = 0;
    for (const socket of Object.values(this.#agent.freeSockets).flat()) socket?.destroy();
  }
}

// The group may read: Kubernetes mounts a secret as root's file, for the pod's group.
const EXPOSING_MODE_BITS = 0o037;

/**
 * Reads a private key file. Besides its owner, only its group may read it.
 *
 * @param {string | URL} path
 */
export async function readKeyFile(path) {
  if (platform !== 'win32' && (await stat(path)).mode & EXPOSING_MODE_BITS) {
    const remedy = `The group may only read a private key, and others may have no access: run chmod 600 ${path}`;
    throw new NothingEntered('key_file_exposed', remedy);
  }
  return readKey(await readFile(path, 'utf8'));
}

/**
 * @param {http.Agent} agent
 * @param {boolean} isSecure
 * @returns {import('./transport.js').Transport}
 */
function transportFor(agent, isSecure) {
  const module = isSecure ? https : http;
  return ({ method, url, headers, body, timeoutMs }) => new Promise((resolve, reject) => {
    let isConnected = false;
    const request = module.request(url, { method, headers, agent, signal: AbortSignal.timeout(timeoutMs) });
    const connecting = setTimeout(() => request.destroy(new Error('connect timed out')), CONNECT_TIMEOUT_MS);
    const send = () => {
      clearTimeout(connecting);
      isConnected = true;
      request.end(body);
    };
    const fail = (/** @type {Error} */ failure) => {
      clearTimeout(connecting);
      const socket = /** @type {import('node:tls').TLSSocket | null} */ (request.socket);
      const isRefused = (!isConnected && socket?.authorizationError) || REFUSING_ALERT.test(failure.message);
      reject(new NoResponse(isRefused ? 'certificate' : isConnected ? 'sent' : 'connecting', failure));
    };
    request.on('socket', (socket) => (request.reusedSocket || !socket.connecting
      ? send() : socket.once(isSecure ? 'secureConnect' : 'connect', send)));
    request.on('error', fail);
    request.on('response', (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (part) => { text += part; }).on('error', fail).on('end', () => resolve({
        status: response.statusCode ?? 0, retryAfter: response.headers['retry-after'] ?? '', body: text, perhapsResent: false,
      }));
    });
  });
}
