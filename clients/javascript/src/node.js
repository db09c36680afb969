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
import { CONNECT_TIMEOUT_MS, NoResponse } from './transport.js';

export * from './index.js';

/** The alerts of RFC 8446, 6.2, that refuse our certificate. In TLS 1.3 they arrive after our handshake has ended. */
const REFUSING_ALERT = /alert (bad certificate|unsupported certificate|certificate (revoked|expired|unknown|required)|unknown ca|access denied)/;

/** @typedef {string | Uint8Array} Pem */

/**
 * As in `node:tls`. Spelt out, since a browser project that reads these declarations lacks the types of Node.js.
 *
 * @typedef {object} Tls
 * @property {Pem | Pem[]} [ca]
 * @property {Pem | Pem[]} [cert]
 * @property {Pem | (Pem | {pem: Pem, passphrase?: string})[]} [key]
 * @property {Pem | (Pem | {buf: Pem, passphrase?: string})[]} [pfx]
 * @property {string} [passphrase]
 */

export class Client extends PortableClient {
  #agents;

  /**
   * @param {import('./nodes.js').Urls} url such as `https://ledger.example:8443`
   * @param {import('./api.js').Options & {tls?: Tls}} [options] `tls` has the trusted CAs and the client's certificate
   */
  constructor(url, options = {}) {
    const { tls, ...portable } = checkedOptions(options, [...OPTIONS, 'tls']);
    const pool = { keepAlive: true, maxSockets: REQUESTS_MAX };
    const agents = { plain: new http.Agent(pool), secure: new https.Agent({ .../** @type {https.AgentOptions} */ (tls), ...pool }) };
    super(url, { transport: transportFor(agents), ...portable });
    this.#agents = Object.values(agents);
  }

  /** @override */
  close() {
    for (const agent of this.#agents) {
      agent.maxFreeSockets = 0;
      for (const socket of Object.values(agent.freeSockets).flat()) socket?.destroy();
    }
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
 * @param {{plain: http.Agent, secure: https.Agent}} agents
 * @returns {import('./transport.js').Transport}
 */
function transportFor(agents) {
  return ({ method, url, headers, body, timeoutMs }) => new Promise((resolve, reject) => {
    const isSecure = url.protocol === 'https:';
    const [module, agent] = isSecure ? [https, agents.secure] : [http, agents.plain];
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
