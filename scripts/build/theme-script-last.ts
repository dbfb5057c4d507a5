import type { Plugin } from 'vite';

const THEME_SCRIPT = /<script\s+src="\.\/theme\.js"><\/script>\s*/;

/**
 * Moves `theme.js` behind the scripts and style sheets that Vite adds to a page's head. It blocks
 * the parser, and Chromium does not look ahead for requests in a page that has its Content Security
 * Policy in a `<meta>` tag, so everything after it would be requested one round trip later.
 */
export const themeScriptLastPlugin: Plugin = {
  name: 'theme-script-last',
  apply: 'build',
  transformIndexHtml: {
    order: 'post',
    handler(html) {
      const [script = ''] = THEME_SCRIPT.exec(html) ?? [];
      return html.replace(script, '').replace('</head>', `${script}</head>`);
    },
  },
};
