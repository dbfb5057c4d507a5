import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import react from '@vitejs/plugin-react';
import { build, type InlineConfig, mergeConfig, type Plugin } from 'vite';
import { BROWSER_TARGETS } from './browsers.ts';
import { cspHash } from './csp-hash.ts';
import { SERVICE_WORKER_FILE, STANDALONE_APP_FILE, STANDALONE_PAGE_FILE } from './file-names.ts';
import { fillPlaceholder } from './fill-placeholder.ts';
import { translatableReactPlugin } from './translatable-react.ts';

interface Template {
  readonly fileName: string;
  readonly config: InlineConfig;
  /** Returns the Content Security Policy's directives for everything but scripts. */
  otherSources(style: string): string;
}

/** Uses system fonts, to stay small. */
const SMALL_PLAYER: Template = {
  fileName: STANDALONE_PAGE_FILE,
  config: { build: { rolldownOptions: { input: 'src/web/standalone/main.ts' } } },
  otherSources: (style) => `style-src ${cspHash(style)}; img-src data:`,
};

const WHOLE_APP: Template = {
  fileName: STANDALONE_APP_FILE,
  config: {
    plugins: [react(), translatableReactPlugin],
    resolve: { alias: { './spawn-worker.ts': resolve('src/web/standalone-app/spawn-worker.ts') } },
    build: {
      cssCodeSplit: false,
      assetsInlineLimit: () => true,
      rolldownOptions: {
        input: 'src/web/standalone-app/main.ts',
        // A saved page does not offer videos.
        external: [/\/share-video\.tsx$/],
        // The script must also run as a classic worker.
        output: { format: 'iife', strict: true },
        transform: { define: { 'import.meta': '{}' } },
      },
    },
  },
  // Dialogs add style sheets of their own.
  otherSources: () =>
    "style-src 'unsafe-inline'; img-src data: blob:; font-src data:; worker-src blob:",
};

const TEMPLATES = [SMALL_PLAYER, WHOLE_APP];

/**
 * Bundles the self-contained HTML page into which the Share dialog and the CLI embed a run. The
 * page includes its own copy of the engine, so later engine changes cannot affect its replay.
 */
async function buildStandalonePage({ config, otherSources }: Template): Promise<string> {
  const common: InlineConfig = {
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    // A saved page is not compressed, so each repeat of a long class name would count.
    css: { modules: { generateScopedName: '_[hash:base64:6]' } },
    build: {
      write: false,
      modulePreload: false,
      target: BROWSER_TARGETS,
      rolldownOptions: { output: { codeSplitting: false } },
      reportCompressedSize: false,
      chunkSizeWarningLimit: Infinity,
    },
  };
  const bundled = await build(mergeConfig(common, config));
  if (!('output' in bundled))
    throw new Error('the standalone page did not produce a single bundle');
  const [{ code }, styles, ...others] = bundled.output;
  if (styles?.type !== 'asset' || others.length > 0)
    throw new Error('the standalone page must have exactly one script and one style sheet');
  // Escape non-ASCII characters, so that the CSP hashes stay valid if the page is served in
  // another encoding. The Markdown parser's patterns also contain the start of an HTML comment,
  // which would change where the script ends.
  const script = code
    .replaceAll('<!--', '<!-\\x2d')
    .replace(
      /[\u007f-\uffff]/g,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
  const style = String(styles.source).replace(
    /\P{ASCII}/gu,
    (char) => `\\${char.codePointAt(0)?.toString(16)} `,
  );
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
