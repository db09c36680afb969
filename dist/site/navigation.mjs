// The top navigation and the sidebars follow the order of the links in each folder's README.
import fs from 'node:fs';
import path from 'node:path';
import { httpApiSidebar } from './http-api.mjs';
import { STAGED } from './paths.mjs';

/** @typedef {import('vitepress').DefaultTheme.SidebarItem} Item */

const LINK = /\]\((\/[^)#]+\.md)/g;
const FIRST_LINK_OF_STEP = /^\d+\. (?:.|\n +)*?\]\((\/[^)#]+\.md)/gm;

/** @param {string} page */
const read = (page) => (fs.existsSync(STAGED + page) ? fs.readFileSync(STAGED + page, 'utf8') : '');

/** @param {string} page */
const item = (page) => ({ text: /^# (.+)/m.exec(read(page))?.[1].replaceAll('`', '') ?? page, link: page });

/**
 * @param {string} folder
 * @param {RegExp} pattern
 */
const links = (folder, pattern) => [...read(`${folder}index.md`).matchAll(pattern)].map((match) => match[1]);

/**
 * Returns a folder's pages and subfolders. Those that its README does not link come last, alphabetically.
 * @param {string} folder with a slash at both ends
 */
function contents(folder) {
  const all = fs
    .readdirSync(STAGED + folder, { withFileTypes: true })
    .map((entry) => folder + entry.name + (entry.isDirectory() ? '/' : ''))
    .sort();
  const linked = links(folder, LINK).map((link) => link.replace(/index\.md$/, ''));
  const ordered = [...new Set([...linked, ...all])].filter((entry) => all.includes(entry));
  return {
    pages: ordered.filter((entry) => entry.endsWith('.md') && entry !== `${folder}index.md`),
    folders: ordered.filter((entry) => entry.endsWith('/')),
  };
}

/**
 * Returns the folder's name, since titles are too long for the top bar. The title supplies the capitals of "FX".
 * @param {string} folder
 */
function label(folder) {
  const name = path.basename(folder);
  const capitals = name.toUpperCase();
  return item(`${folder}index.md`).text.includes(capitals) ? capitals : capitals[0] + name.slice(1);
}

/**
 * @param {string} folder
 * @returns {Item[]} a group for the folder, and one for each folder below it
 */
function groups(folder) {
  const { pages, folders } = contents(folder);
  const steps = links(folder, FIRST_LINK_OF_STEP).filter((page) => !folders.some((sub) => page.startsWith(sub)));
  const heading = read(`${folder}index.md`) ? item(`${folder}index.md`) : { text: label(folder) };
  return [{ ...heading, items: [...new Set([...steps, ...pages])].map(item) }, ...folders.flatMap(groups)];
}

const home = contents('/');
const readers = home.folders
  .filter((folder) => !['/http-api/', '/project/', '/public/'].includes(folder))
  .map((folder) => ({ folder, sidebar: groups(folder) }))
  .map(({ folder, sidebar }) => ({ folder, sidebar, link: sidebar[0].link ?? sidebar[0].items?.[0].link ?? folder }));
const project = contents('/project/').pages;

export const nav = [
  ...readers.map(({ folder, link }) => ({ text: label(folder), link, activeMatch: `^${folder}` })),
  { text: 'HTTP API', link: '/http-api/', activeMatch: '^/http-api/' },
];

export const sidebar = {
  ...Object.fromEntries(readers.map((reader) => [reader.folder, reader.sidebar])),
  '/http-api/': httpApiSidebar,
  '/': [
    { ...item('/index.md'), items: readers.map((reader) => ({ text: reader.sidebar[0].text, link: reader.link })) },
    { items: [httpApiSidebar[0]] },
    { text: 'Project', items: [{ text: 'Overview', link: '/project/' }, ...[...home.pages, ...project].map(item)] },
  ],
};
