import { slug } from 'github-slugger';
import { bundledLanguages } from 'shiki';
import { defineConfig } from 'vitepress';
import { nav, sidebar } from '../navigation.mjs';
import { ROOT, STAGED } from '../paths.mjs';

// VitePress sends these functions to the browser as text, so they cannot use anything outside themselves.
const miniSearch = {
  options: {
    /** @param {string} text indexed by its words, and also by whole names such as exceeds_credits and --dry-run */
    tokenize: (text) => [...(text.match(/[\p{L}\p{N}]+/gu) ?? []), ...(text.match(/--[\w-]+|\w+[_-][\w-]+/g) ?? [])],
    /** @param {string} term a code becomes upper case, or "value" would find every code that begins with value_ */
    processTerm: (term) => {
      if (/^(a|an|and|are|can|do|does|how|i|in|is|my|of|the|to|what)$/i.test(term)) return null;
      return term.includes('_') ? term.toUpperCase() : term.toLowerCase();
    },
  },
  searchOptions: {
    /** @param {string} query a code or option must match as a whole, but "four-eyes" also finds "four eyes" */
    tokenize: (query) =>
      (query.match(/[\p{L}\p{N}_-]+/gu) ?? []).flatMap((term) =>
        /^--|_/.test(term) ? [term] : [...new Set([term, ...term.split('-')])],
      ),
    /** @param {string} term short ones match exactly, or "SSI" would find "SSL" */
    fuzzy: (term) => (/^[a-z]{6,}$/.test(term) ? 0.2 : false),
    /**
     * Ranks a code's definition above its uses, and the manual above the generated lists, changelog and internals.
     * @param {string} id
     * @param {string} term
     */
    boostDocument: (id, term) => {
      if (id.includes('/reference/') && /^--|_/.test(term)) return 3;
      if (/\/reference\/(program-)?errors\.html(?!#overload)/.test(id)) return 0.15;
      if (/\/upgrade\/(from-|earlier)/.test(id)) return 0.3;
      return /\/(project\/(?!gatling)|internals\/|reference\/commands)/.test(id) ? 0.5 : 1;
    },
  },
};

export default defineConfig({
  title: 'Tallystick',
  description: 'The manual of the Tallystick settlement engine',
  base: `/${process.env.SITE_BASE ?? ''}/`.replace(/\/+/g, '/'),
  srcDir: STAGED,
  outDir: `${ROOT}/target/site`,
  cacheDir: `${ROOT}/target/site-cache`,
  // Without an icon, browsers request /favicon.ico.
  head: [['link', { rel: 'icon', href: 'data:,' }]],
  metaChunk: true,
  ignoreDeadLinks: 'localhostLinks',
  markdown: {
    anchor: { slugify: (heading) => slug(heading) },
    // It would remove the {id} at the end of a path.
    attrs: { disable: true },
    config(markdown) {
      markdown.disable('emoji');
      const { highlight } = markdown.options;
      markdown.options.highlight = (code, language, attributes) =>
        highlight?.(code, language in bundledLanguages ? language : 'text', attributes) ?? '';
      /** @param {string} word an option or name must not wrap at its hyphens, unless it is too long for a phone */
      const unbroken = (word) => (word.includes('-') && word.length <= 30 ? `<span class="word">${word}</span>` : word);
      // Vue would drop a line break between two elements.
      markdown.renderer.rules.softbreak = () => ' ';
      // Vue would evaluate {{ }} in code.
      markdown.renderer.rules.code_inline = (tokens, index) =>
        `<code v-pre>${markdown.utils.escapeHtml(tokens[index].content).replace(/\S+/g, unbroken)}</code>`;
    },
  },
  themeConfig: {
    nav,
    sidebar,
    outline: [2, 3],
    search: { provider: 'local', options: { detailedView: true, miniSearch } },
  },
  vite: {
    // The search index and the HTTP viewer are large, but load only on demand.
    build: { chunkSizeWarningLimit: 4000 },
  },
});
