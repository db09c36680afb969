// Copies the manual and every file that it links to into target/site-source, with the links adjusted.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { stageHttpApi } from './http-api.mjs';
import { OPENAPI, ROOT, sitePath, stage } from './paths.mjs';

const PROJECT_PAGE = /^([A-Z-]+|(gatling|load-tests|examples|clients\/[^/]+)\/README)\.md$/;
// Code is matched too, since it may contain what looks like a link.
const CODE_OR_LINK = /(?<!`)(`+)(?!`)[^]*?(?<!`)\1(?!`)|\]\((?![a-z]+:)([^)#\s]+)(#[^)\s]*)?\)/g;

// Only what git would commit, so that an ignored key or data folder is never published.
const files = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], { cwd: ROOT })
  .toString()
  .split('\0')
  .filter((file) => file && fs.existsSync(`${ROOT}/${file}`));
const published = new Map([[OPENAPI, sitePath(OPENAPI)]]);

/** @param {string} message */
function fail(message) {
  console.error(`site: ${message}`);
  process.exitCode = 1;
}

/**
 * Stages a file or folder once, and returns its path in the site, or undefined if it does not exist.
 * @param {string} file
 * @returns {string | undefined}
 */
function publish(file) {
  if (published.has(file)) return published.get(file);
  if (!files.includes(file)) return publishFolder(file);
  const content = fs.readFileSync(`${ROOT}/${file}`);
  if (content.includes(0) || file.endsWith('.svg')) {
    stage(`public/${sitePath(file)}`, content);
    return sitePath(file);
  }
  if (file.endsWith('.md')) return publishPage(file, content.toString());
  // A page, because browsers download most kinds of source file instead of showing them.
  const fence = '`'.repeat(8);
  const code = `${fence}${path.extname(file).slice(1)}\n${content.toString().trimEnd()}\n${fence}`;
  return publishPage(`${file}.md`, `${unsearchedHeading(file)}${code}\n`);
}

/** @param {string} folder */
function publishFolder(folder) {
  const readme = path.join(folder, 'README.md');
  if (files.includes(readme)) return publish(readme);
  const names = files.filter((file) => file.startsWith(`${folder}/`)).map((file) => path.relative(folder, file));
  if (names.length === 0) return undefined;
  return publishPage(readme, unsearchedHeading(folder) + names.map((name) => `- [\`${name}\`](${name})\n`).join(''));
}

/** @param {string} name */
function unsearchedHeading(name) {
  return `---\nsearch: false\n---\n# ${name}\n\n`;
}

/**
 * @param {string} file
 * @param {string} markdown
 */
function publishPage(file, markdown) {
  const page = sitePath(file);
  published.set(file, page);
  const adjusted = markdown.replace(CODE_OR_LINK, (match, code, link, anchor = '') => {
    if (code) return match;
    const target = publish(path.join(path.dirname(file), decodeURI(link)).replace(/\/$/, ''));
    if (!target) fail(`${file} has a dead link to ${link}`);
    return `](/${encodeURI(target ?? link)}${anchor})`;
  });
  stage(page, adjusted);
  return page;
}

/** @param {string} line */
function stageRedirect(line) {
  const [old, target, anchor] = line.split(/\s+|(?=#)/);
  if (!files.includes(`docs/${target}`)) return fail(`redirects.txt: the target of "${line}" does not exist`);
  if (files.includes(`docs/${old}`)) return fail(`redirects.txt: "${line}" would replace an existing page`);
  const url = path.relative(path.dirname(old), sitePath(`docs/${target}`)).replace(/\.md$/, '.html');
  stage(
    `public/${old.replace(/\.md$/, '.html')}`,
    `<!doctype html>
<meta charset="utf-8">
<title>This page has moved</title>
<script>location.replace('${url}' + (location.hash || '${anchor ?? ''}'))</script>
<meta http-equiv="refresh" content="0; url=${url}${anchor ?? ''}">
<a href="${url}${anchor ?? ''}">This page has moved.</a>
`,
  );
}

files.filter((file) => /^docs\/.*\.md$/.test(file) || PROJECT_PAGE.test(file)).forEach(publish);
stageHttpApi();
fs.readFileSync(`${import.meta.dirname}/redirects.txt`, 'utf8').split('\n').filter(Boolean).forEach(stageRedirect);
