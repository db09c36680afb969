import { withBase } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { defineAsyncComponent } from 'vue';
import 'vitepress-openapi/dist/style.css';
import './style.css';

/** @param {import('vitepress').EnhanceAppContext} context */
async function loadHttpOperation(context) {
  const { OAOperation, theme, useOpenapi, useTheme } = await import('vitepress-openapi/client');
  useOpenapi({ spec: await (await fetch(withBase('/openapi.json'))).json() });
  // The page has its own heading and description, and the site has no node to send requests to.
  useTheme({
    operation: { cols: 1, hiddenSlots: ['header', 'path', 'description', 'playground', 'code-samples', 'branding'] },
    requestBody: { defaultView: 'schema' },
    response: { body: { defaultView: 'schema' } },
  });
  await theme.enhanceApp(context);
  return OAOperation;
}

/** @type {import('vitepress').Theme} */
export default {
  extends: DefaultTheme,
  enhanceApp(context) {
    if (import.meta.env.SSR) return;
    context.app.component('HttpOperation', defineAsyncComponent(() => loadHttpOperation(context)));
  },
};
