// Signed checkpoints and the policies that decide whose signatures count (c2sp.org/signed-note, tlog-cosignature and
// tlog-policy). WebCrypto verifies Ed25519; ML-DSA signatures are not verified here, so they count for nothing.

const SIGNATURES_MAX = 256;
const ED25519 = 0x01;
const COSIGNATURE_ED25519 = 0x04;
const COSIGNATURE_ML_DSA_44 = 0x06;
const KEY_BYTES = new Map([[ED25519, 32], [COSIGNATURE_ED25519, 32], [COSIGNATURE_ML_DSA_44, 1312]]);

/** Why a receipt or policy is refused; `code` is that of the command. */
export class ReceiptError extends Error {
  constructor(code, message) {
    super(message);
    this.code = code;
  }
}

export function refuse(code, message) {
  throw new ReceiptError(code, message);
}

export const utf8 = new TextEncoder();

function join(...parts) {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

export function equal(one, other) {
  return one.length === other.length && one.every((byte, i) => byte === other[i]);
}

/** Bytes of standard Base64; null for anything else. */
export function fromBase64(text) {
  if (typeof text !== 'string' || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) {
    return null;
  }
  try {
    return Uint8Array.from(atob(text), (c) => c.charCodeAt(0));
  } catch {
    return null;
  }
}

/** The text without a byte order mark, with LF for CRLF, and with one line feed at its end. */
export function normal(text) {
  const lines = text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');
  let end = lines.length;
  while (lines[end - 1] === '\n') {
    end--;
  }
  return `${lines.slice(0, end)}\n`;
}

function hasControl(text, allowed) {
  return Array.from(text).some((c) => c < ' ' && c !== allowed);
}

export function hex(bytes) {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

export async function sha256(...parts) {
  return new Uint8Array(await crypto.subtle.digest('SHA-256', join(...parts)));
}

export function view(bytes) {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

// --- notes and keys (c2sp.org/signed-note) ---

function isName(text) {
  return /^[^\p{Z}+\p{Cc}]+$/u.test(text);
}

export function readNote(note) {
  const end = note.lastIndexOf('\n\n');
  if (end < 0 || !note.endsWith('\n') || hasControl(note, '\n')) {
    refuse('note_malformed', 'The checkpoint is not a signed note.');
  }
  const signatures = note.slice(end + 2).split('\n').filter((line) => line !== '').map((line) => {
    const parts = line.split(' ');
    const bytes = parts.length === 3 && parts[0] === '\u2014' && isName(parts[1]) ? fromBase64(parts[2]) : null;
    if (bytes === null || bytes.length <= 4) {
      refuse('note_malformed', 'The checkpoint has a malformed signature line.');
    }
    return {name: parts[1], keyId: hex(bytes.subarray(0, 4)), bytes: bytes.subarray(4)};
  });
  if (signatures.length === 0 || signatures.length > SIGNATURES_MAX) {
    refuse('note_malformed', `A checkpoint must have 1 to ${SIGNATURES_MAX} signatures.`);
  }
  return {text: note.slice(0, end + 1), signatures};
}

export function readCheckpoint(text) {
  const lines = /^([^\n]+)\n(0|[1-9][0-9]{0,18})\n([A-Za-z0-9+/]{42}[AEIMQUYcgkosw048]=)\n/.exec(text);
  if (lines === null || text.includes('\n\n') || BigInt(lines[2]) >= 1n << 63n) {
    refuse('checkpoint_malformed', 'The signed text is not a checkpoint of a log.');
  }
  return {origin: lines[1], size: BigInt(lines[2]), root: fromBase64(lines[3])};
}

async function readKey(text) {
  const parts = /^([^+]+)\+([0-9a-f]{8})\+(.+)$/.exec(text);
  const bytes = parts !== null && isName(parts[1]) ? fromBase64(parts[3]) : null;
  if (bytes !== null && bytes.length > 1 && KEY_BYTES.get(bytes[0]) === bytes.length - 1) {
    const id = hex((await sha256(utf8.encode(parts[1] + '\n'), bytes)).subarray(0, 4));
    if (id === parts[2]) {
      return {name: parts[1], keyId: id, type: bytes[0], bytes: bytes.subarray(1)};
    }
  }
  return refuse('verifier_key_malformed', `"${text.slice(0, 60)}" is not a verifier key.`);
}

async function isSigned(key, message, signature) {
  let imported;
  try {
    imported = await crypto.subtle.importKey('raw', key.bytes, {name: 'Ed25519'}, false, ['verify']);
  } catch (problem) {
    if (problem.name === 'NotSupportedError') {
      refuse('ed25519_missing', 'This browser cannot verify Ed25519 signatures: use a newer one, or the command.');
    }
    return false;
  }
  return crypto.subtle.verify({name: 'Ed25519'}, imported, signature, message);
}

/** The time that a signature states, in seconds since 1970; 0 if it states none. Refuses a wrong signature. */
async function verified(key, text, bytes) {
  const isTimed = key.type === COSIGNATURE_ED25519;
  const time = isTimed && bytes.length > 8 ? view(bytes).getBigInt64(0) : 0n;
  const message = isTimed ? `cosignature/v1\ntime ${time}\n${text}` : text;
  if (time < 0n || !(await isSigned(key, utf8.encode(message), bytes.subarray(isTimed ? 8 : 0)))) {
    refuse('signature_wrong', `The signature of ${key.name} is wrong.`);
  }
  return Number(time);
}

/**
 * Verifies every signature of a key on a note.
 *
 * @returns `time` of the first, null if none was verified; `isClaimed` if a line names the key, verified or not
 */
async function signaturesOf(key, note) {
  const lines = note.signatures.filter((one) => one.name === key.name && one.keyId === key.keyId);
  let first = null;
  for (const line of key.type === COSIGNATURE_ML_DSA_44 ? [] : lines) {
    const time = await verified(key, note.text, line.bytes);
    first ??= time;
  }
  return {time: first, isClaimed: lines.length > 0};
}

// --- policies (c2sp.org/tlog-policy) ---

const OWN_WITNESS = 'a key of the log cannot be its witness';

export async function readPolicy(text) {
  const policy = {logs: [], witnesses: new Map(), groups: new Map(), quorum: null};
  const grouped = new Set();
  for (const [at, line] of normal(text).split('\n').entries()) {
    const words = line.match(/[^ \t]+/g) ?? [];
    try {
      require(!hasControl(line, '\t') && !line.includes('\x7f'), 'it has a control character');
      if (words.length > 0 && !words[0].startsWith('#')) {
        await readLine(policy, words, grouped);
      }
    } catch (problem) {
      refuse('policy_malformed', `Line ${at + 1} of the policy: ${problem.message}`);
    }
  }
  if (policy.quorum === null) {
    refuse('policy_malformed', 'The policy has no line "quorum …".');
  }
  return policy;
}

export function require(holds, rule) {
  if (!holds) {
    throw new Error(rule);
  }
}

async function readLine(policy, words, grouped) {
  const isDefined = (name) => policy.witnesses.has(name) || policy.groups.has(name);
  const isNew = (name) => name !== 'none' && !isDefined(name);
  switch (words[0]) {
    case 'log': {
      require(words.length === 2 || words.length === 3, 'the form is: log VKEY [URL]');
      const key = await readKey(words[1]);
      require(policy.logs.every((one) => !equal(one.bytes, key.bytes)), 'this key is listed twice');
      require([...policy.witnesses.values()].every((one) => !equal(one.bytes, key.bytes)), OWN_WITNESS);
      policy.logs.push(key);
      break;
    }
    case 'witness': {
      require(words.length === 3 || words.length === 4, 'the form is: witness NAME VKEY [URL]');
      require(isNew(words[1]), 'a name must be new, and not "none"');
      const key = await readKey(words[2]);
      require([...policy.witnesses.values()].every((one) => !equal(one.bytes, key.bytes)), 'this key is listed twice');
      require(policy.logs.every((one) => !equal(one.bytes, key.bytes)), OWN_WITNESS);
      policy.witnesses.set(words[1], key);
      break;
    }
    case 'group': {
      require(words.length >= 4 && isNew(words[1]), 'the form is: group NAME all|any|NUMBER MEMBER…, each name once');
      const members = words.slice(3);
      for (const member of members) {
        require(isDefined(member), `${member} must be defined on an earlier line`);
        require(!grouped.has(member), `${member} is listed twice`);
        grouped.add(member);
      }
      const number = /^[1-9][0-9]{0,3}$/.test(words[2]) ? Number(words[2]) : 0;
      const threshold = new Map([['all', members.length], ['any', 1]]).get(words[2]) ?? number;
      require(threshold >= 1 && threshold <= members.length, `a group needs all, any, or 1 to ${members.length}`);
      policy.groups.set(words[1], {threshold, members});
      break;
    }
    case 'quorum':
      require(words.length === 2 && policy.quorum === null, 'exactly one line must be: quorum NAME');
      require(words[1] === 'none' || isDefined(words[1]), 'an earlier line must define the name');
      policy.quorum = words[1];
      break;
    default:
      require(false, 'lines start with log, witness, group or quorum');
  }
}

/** A group's members are defined before it, so one pass decides all groups. */
function hasQuorum(policy, signed) {
  const reached = new Set(['none', ...signed]);
  for (const [name, group] of policy.groups) {
    if (group.members.filter((member) => reached.has(member)).length >= group.threshold) {
      reached.add(name);
    }
  }
  return reached.has(policy.quorum);
}

/**
 * Verifies the signatures on a checkpoint. Refuses it if the policy is not met even if all ML-DSA signatures are good.
 *
 * @returns the verified `witnesses` ({name, time}), and `isMet`: whether the verified signatures alone meet the policy
 */
export async function vouch(policy, note, checkpoint) {
  const logs = [];
  for (const key of policy.logs) {
    const found = await signaturesOf(key, note);
    if (key.name === checkpoint.origin && found.isClaimed) {
      logs.push(found);
    }
  }
  if (logs.length === 0) {
    refuse('log_not_trusted',
      `No trusted log signed this checkpoint: the policy has no key of ${checkpoint.origin} that did.`);
  }
  const claimed = [];
  const witnesses = new Map();
  for (const [name, key] of policy.witnesses) {
    const {time, isClaimed} = await signaturesOf(key, note);
    if (isClaimed) {
      claimed.push(name);
    }
    if (time !== null) {
      witnesses.set(name, {name: key.name, time});
    }
  }
  if (!hasQuorum(policy, claimed)) {
    refuse('quorum_missing', `Too few trusted witnesses signed this checkpoint; the policy requires ${policy.quorum}.`);
  }
  const isMet = logs.some((log) => log.time !== null) && hasQuorum(policy, witnesses.keys());
  return {witnesses: [...witnesses.values()], isMet};
}
