import { build, type Plugin } from 'vite';
import { fillPlaceholder } from './fill-placeholder.ts';

interface PageContent {
  readonly body: string;
  readonly css?: string;
}

/** Each static page, with the module and the export that generate its content. */
const GENERATORS: Readonly<Record<string, readonly [module: string, name: string]>> = {
  'transcript.html': ['src/web/transcript/transcript.ts', 'transcript'],
  'papers.html': ['src/web/reference/papers-page.ts', 'papersPage'],
  'glossary.html': ['src/web/reference/glossary-page.ts', 'glossaryPage'],
};

/** Bundles a generator and runs it, so that the dev server always uses the current source. */
async function generate(entry: string, name: string): Promise<PageContent> {
  const bundled = await build({
    configFile: false,
    logLevel: 'warn',
    ssr: { noExternal: true },
    build: { ssr: entry, write: false, rolldownOptions: { output: { codeSplitting: false } } },
  });
  if (!('output' in bundled)) throw new Error(`${entry} did not produce a single bundle`);
  const [{ code }, ...others] = bundled.output;
  // A module loaded from a data: URL cannot import other files.
  if (others.length > 0) throw new Error(`${entry} produced more than one file`);
  const dataUrl = `data:text/javascript;base64,${Buffer.from(code).toString('base64')}`;
  const module = await import(dataUrl);
  return module[name]();
}

/**
 * Fills in the pages that can be read without JavaScript. Their content is generated from the app's
 * own data and simulation runs, because a manually maintained copy would go stale.
 */
export const staticPagesPlugin: Plugin = {
  name: 'static-pages',
  transformIndexHtml: async (html, { path }) => {
    const generator = GENERATORS[path.slice(path.lastIndexOf('/') + 1)];
    if (!generator) return html;
    const { css, body } = await generate(...generator);
    return {
      // Remove `crossorigin`, because a page opened from disk cannot load a style sheet with a CORS
      // request.
      html: fillPlaceholder(html, '<!-- generated content -->', body).replaceAll(
        ' crossorigin',
        '',
      ),
      tags: css ? [{ tag: 'style', children: css, injectTo: 'head' }] : [],
    };
  },
};
