// A page for each operation. Its heading and description are Markdown, so that the search finds them.
import fs from 'node:fs';
import { parse } from 'yaml';
import { OPENAPI, ROOT, stage } from './paths.mjs';

/** @typedef {{operationId: string, tags: string[], summary: string, description?: string}} Operation */

const yaml = fs.readFileSync(`${ROOT}/${OPENAPI}`, 'utf8');
/**
 * @type {{
 *   info: {description: string},
 *   tags: {name: string, description: string}[],
 *   paths: Record<string, Record<string, Operation>>
 * }}
 */
const spec = parse(yaml);

const operations = Object.entries(spec.paths).flatMap(([path, methods]) =>
  Object.entries(methods)
    .filter(([, operation]) => operation.operationId)
    .map(([method, operation]) => ({
      ...operation,
      text: `${method.toUpperCase()} ${path}`,
      link: `/http-api/${operation.operationId}.md`,
    })),
);

// An operation may have a tag that is not declared.
const tags = new Set([...spec.tags.map((tag) => tag.name), ...operations.flatMap((operation) => operation.tags)]);
const groups = [...tags].map((name) => ({
  title: name[0].toUpperCase() + name.slice(1),
  description: spec.tags.find((tag) => tag.name === name)?.description ?? '',
  members: operations.filter((operation) => operation.tags.includes(name)),
}));

export const httpApiSidebar = [
  { text: 'HTTP API', link: '/http-api/' },
  ...groups.map(({ title, members }) => ({
    text: title,
    collapsed: true,
    items: members.map(({ text, link }) => ({ text, link })),
  })),
];

/** @param {string} text */
function withLinks(text) {
  return text.replace(/\bdocs(\/[\w/.-]+\.md)(#[\w-]+)?/g, (mention, page, anchor = '') => {
    return `[${mention}](${page.replace('README.md', 'index.md')}${anchor})`;
  });
}

export function stageHttpApi() {
  stage('public/openapi.yaml', yaml);
  stage('public/openapi.json', JSON.stringify(spec));
  const index = ['# HTTP API', 'Generated from [openapi.yaml](/openapi.yaml).', withLinks(spec.info.description)];
  for (const { title, description, members } of groups) {
    const rows = members.map(({ text, link, summary }) => `| [\`${text}\`](${link}) | ${summary} |`);
    index.push(`## ${title}`, description, ['| request | purpose |', '|---|---|', ...rows].join('\n'));
  }
  stage('http-api/index.md', index.join('\n\n'));
  for (const { operationId, text, link, summary, description = '' } of operations) {
    const details = `<ClientOnly><HttpOperation operation-id="${operationId}" /></ClientOnly>`;
    stage(link, ['---\naside: false\n---', `# ${text}`, summary, withLinks(description), details].join('\n\n'));
  }
}
