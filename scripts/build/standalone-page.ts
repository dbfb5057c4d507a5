import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import type { InlineConfig, Plugin } from 'vite';
import { cspHash } from './csp-hash.ts';
import { SERVICE_WORKER_FILE, STANDALONE_APP_FILE, STANDALONE_PAGE_FILE } from './file-names.ts';
import { fillPlaceholder } from './fill-placeholder.ts';
import { buildSingleScript } from './single-script.ts';
import { translatableReactPlugin } from './translatable-react.ts';

interface Template {
  readonly fileName: string;
  readonly entry: string;
  readonly config?: InlineConfig;
  /** Returns the Content Security Policy's directives for everything but scripts. */
  otherSources(style: string): string;
}

/** Uses system fonts, to stay small. */
const SANDBOX_ONLY: Template = {
  fileName: STANDALONE_PAGE_FILE,
  entry: 'src/web/standalone/main.tsx',
  config: { plugins: [react(), translatableReactPlugin] },
  otherSources: (style) => `style-src ${cspHash(style)}; img-src data:`,
};

const WHOLE_APP: Template = {
  fileName: STANDALONE_APP_FILE,
  entry: 'src/web/standalone-app/main.ts',
  config: {
    plugins: [react(), translatableReactPlugin],
    resolve: { alias: { './spawn-worker.ts': resolve('src/web/standalone-app/spawn-worker.ts') } },
    build: {
      rolldownOptions: {
        // A saved page does not offer videos.
        external: [/\/share-video\.tsx$/],
        transform: { define: { 'import.meta': '{}' } },
      },
    },
  },
  // Dialogs add style sheets of their own.
  otherSources: () =>
    "style-src 'unsafe-inline'; img-src data: blob:; font-src data:; worker-src blob:",
};

const TEMPLATES = [SANDBOX_ONLY, WHOLE_APP];

/**
 * Bundles the self-contained HTML page into which the Share dialog and the CLI embed a run. The
 * page includes its own copy of the engine, so later engine changes cannot affect its replay.
 */
async function buildStandalonePage({
  entry,
  config = {},
  otherSources,
}: Template): Promise<string> {
  const { code, css } = await buildSingleScript(entry, config);
  // Escape non-ASCII characters, so that the CSP hashes stay valid if the page is served in
  // another encoding. The Markdown parser's patterns also contain the start of an HTML comment,
  // which would change where the script ends.
  const script = code
    .replaceAll('<!--', '<!-\\x2d')
    .replace(
      /[\u007f-\uffff]/g,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  const style = css.replace(/\P{ASCII}/gu, (char) => `\\${char.codePointAt(0)?.toString(16)} `);
  if (/<!--|<\/script/i.test(script) || /<\/style|[^\0-\x7f]/i.test(style))
    throw new Error('the script or style sheet of the standalone page cannot be inlined safely');
  const icon = readFileSync('public/favicon.svg', 'base64');
  const parts = {
    __SCRIPT_HASH__: cspHash(script),
    __OTHER_SOURCES__: otherSources(style),
    __ICON__: icon,
    '/* style */': style,
    '/* script */': script,
  };
  return Object.entries(parts).reduce(
    (page, [placeholder, content]) => fillPlaceholder(page, placeholder, content),
    readFileSync(`src/web/standalone/${STANDALONE_PAGE_FILE}`, 'utf8'),
  );
}

export const standalonePagePlugin: Plugin = {
  name: 'standalone-page',
  configureServer: ({ middlewares }) => {
    for (const template of TEMPLATES)
      middlewares.use(`/${template.fileName}`, (_, response, next) => {
        buildStandalonePage(template).then((page) => response.end(page), next);
      });
  },
  async generateBundle(_, bundle) {
    // Builds for Node emit no HTML pages.
    if (!(SERVICE_WORKER_FILE in bundle)) return;
    await Promise.all(
      TEMPLATES.map(async (template) => {
        const source = await buildStandalonePage(template);
        this.emitFile({ type: 'asset', fileName: template.fileName, source });
      }),
    );
  },
};
