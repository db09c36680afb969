import fs from 'node:fs';
import path from 'node:path';

export const ROOT = path.resolve(import.meta.dirname, '../..');
export const STAGED = `${ROOT}/target/site-source`;
export const OPENAPI = 'engine/api/src/main/resources/io/tallystick/api/openapi.yaml';

/**
 * Returns where a file of the repository is in the site: docs/ at the top, and all others under project/.
 * @param {string} file
 */
export function sitePath(file) {
  if (file === OPENAPI) return 'http-api/index.md';
  const moved = file.startsWith('docs/') ? file.slice('docs/'.length) : `project/${file}`;
  // VitePress skips hidden files, and folders named dist.
  return moved.replace(/(^|\/)README\.md$/, '$1index.md').replace(/(?<=\/)(?=\.|dist\/)/g, '_');
}

/**
 * @param {string} file a path in the site
 * @param {string | Buffer} content
 */
export function stage(file, content) {
  fs.mkdirSync(path.dirname(`${STAGED}/${file}`), { recursive: true });
  fs.writeFileSync(`${STAGED}/${file}`, content);
}
