import react from '@vitejs/plugin-react';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { BROWSER_TARGETS } from './scripts/build/browsers.ts';
import { CHUNK_GROUPS, EAGER_CHUNKS } from './scripts/build/chunks.ts';
import { eagerCompilePlugin } from './scripts/build/eager-compile.ts';
import { elementIifePlugin } from './scripts/build/element-iife.ts';
import { ELEMENT_SCRIPT_FILE, SERVICE_WORKER_FILE } from './scripts/build/file-names.ts';
import { firstRequestsPlugin } from './scripts/build/first-requests.ts';
import { linkPreviewPlugin } from './scripts/build/link-preview.ts';
import { omitSymbolFontsPlugin } from './scripts/build/omit-symbol-fonts.ts';
import { precacheManifestPlugin } from './scripts/build/precache-manifest.ts';
import { standalonePagePlugin } from './scripts/build/standalone-page.ts';
import { staticPagesPlugin } from './scripts/build/static-pages.ts';
import { translatableReactPlugin } from './scripts/build/translatable-react.ts';
import { TEST_PROJECTS } from './scripts/test/projects.ts';
import { ProjectOrderSequencer } from './scripts/test/sequencer.ts';

/**
 * Adapts index.html to the dev server. Removes the Content Security Policy, which would block the
 * inline scripts for hot reloading. Also removes the "needs a web server" notice, because the dev
 * server injects styles by script, too late to hide it.
 */
const devHtmlPlugin: Plugin = {
  name: 'dev-html',
  apply: 'serve',
  transformIndexHtml: (html) =>
    html
      .replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '')
      .replace(/<article\s+class="file-notice".*?<\/article>/s, ''),
};

/**
 * The bundle's entry points and output names. Two scripts keep fixed, unhashed names. The service
 * worker is identified by its URL, and must be next to the page to have the page in its scope. The
 * custom element's script is referenced by other sites.
 */
const bundleOptions = {
  // Generating the transcript is known to be slow, so the warning about slow plugins is disabled.
  checks: { pluginTimings: false },
  // An inlined constant needs no export from one chunk and import into another.
  optimization: { inlineConst: { mode: 'all', pass: 3 } as const },
  input: {
    index: 'index.html',
    transcript: 'transcript.html',
    papers: 'papers.html',
    glossary: 'glossary.html',
    sw: 'src/sw.ts',
    'redo-scope': 'src/redo-scope.ts',
  },
  output: {
    entryFileNames: ({ name }: { readonly name: string }) =>
      [SERVICE_WORKER_FILE, ELEMENT_SCRIPT_FILE].includes(`${name}.js`)
        ? '[name].js'
        : 'assets/[name]-[hash].js',
    codeSplitting: { groups: CHUNK_GROUPS },
    // Mediabunny's license requires that recipients of the bundled code are told where to find its
    // source.
    postBanner: ({ moduleIds }: { readonly moduleIds: readonly string[] }) =>
      moduleIds.some((id) => id.includes('/node_modules/mediabunny/'))
        ? '/*! Mediabunny, MPL-2.0: https://github.com/Vanilagy/mediabunny */'
        : '',
  },
};

export default defineConfig(({ isSsrBuild }) => ({
  // Relative URLs let the build be served from any path on any host.
  base: './',
  plugins: [
    react(),
    translatableReactPlugin,
    devHtmlPlugin,
    staticPagesPlugin,
    linkPreviewPlugin,
    firstRequestsPlugin,
    // Other chunks run little of their code at startup, so compiling all of it would waste memory.
    eagerCompilePlugin(EAGER_CHUNKS),
    standalonePagePlugin,
    elementIifePlugin,
    precacheManifestPlugin,
  ],
  css: { postcss: { plugins: [omitSymbolFontsPlugin] } },
  // The Content Security Policy forbids data: URLs for fonts, so assets must not be inlined.
  build: {
    outDir: 'dist',
    license: { fileName: 'licenses.md' },
    // All target browsers support module preloading natively.
    modulePreload: { polyfill: false },
    // The size-limit configuration reads each chunk's imports from the manifest.
    manifest: true,
    assetsInlineLimit: 0,
    ...(isSsrBuild ? {} : { rolldownOptions: bundleOptions }),
    // Size budgets are enforced by size-limit instead, which measures the compressed total of the
    // initial load.
    chunkSizeWarningLimit: 1_000,
    target: BROWSER_TARGETS,
  },
  // Use an IP address, because "localhost" may resolve only to IPv6.
  preview: { host: '127.0.0.1', port: Number(process.env['PORT'] ?? 4173) },
  test: {
    environment: 'node',
    projects: TEST_PROJECTS.map((test) => ({ extends: true as const, test })),
    setupFiles: ['./scripts/test/property-seed.ts'],
    // Property tests run many cases and must not time out on a busy machine.
    testTimeout: 120_000,
    // Modules are stateless, so test files can share them instead of reloading them. All cores are
    // used.
    isolate: false,
    maxWorkers: '100%',
    sequence: { sequencer: ProjectOrderSequencer },
  },
}));
