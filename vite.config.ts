import react from '@vitejs/plugin-react';
import type { Plugin } from 'vite';
import { defineConfig } from 'vitest/config';
import { BROWSER_TARGETS } from './scripts/build/browsers.ts';
import { elementIifePlugin } from './scripts/build/element-iife.ts';
import { ELEMENT_SCRIPT_FILE, SERVICE_WORKER_FILE } from './scripts/build/file-names.ts';
import { linkPreviewPlugin } from './scripts/build/link-preview.ts';
import { precacheManifestPlugin } from './scripts/build/precache-manifest.ts';
import { listSlowTests } from './scripts/build/slow-tests.ts';
import { standalonePagePlugin } from './scripts/build/standalone-page.ts';
import { staticPagesPlugin } from './scripts/build/static-pages.ts';
import { stubD3TransitionPlugin } from './scripts/build/stub-d3-transition.ts';
import { swcCompress } from './scripts/build/swc-compress.ts';
import { trimXstate } from './scripts/build/trim-xstate.ts';

/**
 * The dev server injects inline scripts for hot reloading, which the policy rightly forbids, and has styles come by
 * script: too late to hide what is for pages without a server.
 */
const devHtmlPlugin: Plugin = {
  name: 'as-developed',
  apply: 'serve',
  transformIndexHtml: (html) =>
    html
      .replace(/<meta\s+http-equiv="Content-Security-Policy"[^>]*>/, '')
      .replace(/<article\s+class="unserved".*?<\/article>/s, ''),
};

/**
 * The files of script that every visit loads, in the order of their coming, each by the modules it is loaded for. With
 * them goes all that they need and no earlier file has: many small files would each have to be asked for. What is
 * loaded on demand is divided by the bundler.
 */
const STARTUP_CHUNKS: Readonly<Record<string, RegExp>> = {
  first: /src\/main\.ts$/,
  // An embedded run needs these two beside the first; the workbench opens without links.
  acts: /src\/(scenario\/(acts\/acts|presets)|app\/console\/console-api)\.ts$/,
  links: /src\/scenario\/links\/link\.ts$/,
  // A question needs it that comes without the workbench.
  volume:
    /src\/(graphics\/scene\/fleet\/(hex-grid|shapes)|sim\/aurora\/settings\/volume-limits)\.ts$/,
  workbench: /src\/web\/workbench\/start\.ts$/,
  mount: /src\/web\/workbench\/mount\.tsx$/,
  narration:
    /src\/(app\/browser\/fleet-link-options|sim\/aurora\/narration\/narrate|app\/selectors\/timeline-data-reader)\.ts$/,
  panels: /src\/(web\/workbench\/panels\.tsx|graphics\/render\/camera\.ts)$/,
  idle: /src\/web\/workbench\/(idle-tasks|views\/view)\.tsx$/,
};

/**
 * The service worker's address is its name for ever: it stands beside the page, which is all it may reach. So is that
 * of the element, which other people's pages name.
 */
const bundleOptions = {
  // How long the transcript takes is known.
  checks: { pluginTimings: false },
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
    codeSplitting: {
      groups: Object.entries(STARTUP_CHUNKS).map(([name, test]) => ({ name, test })),
    },
    // Its licence asks that whoever gets it packed is told where the source is.
    postBanner: ({ moduleIds }: { readonly moduleIds: readonly string[] }) =>
      moduleIds.some((id) => id.includes('/node_modules/mediabunny/'))
        ? '/*! Mediabunny, MPL-2.0: https://github.com/Vanilagy/mediabunny */'
        : '',
  },
};

const slowUnitTests = listSlowTests('src');

export default defineConfig(({ isSsrBuild }) => ({
  // Relative, so that the build works from any folder of any host.
  base: './',
  plugins: [
    react(),
    stubD3TransitionPlugin,
    trimXstate,
    swcCompress,
    devHtmlPlugin,
    staticPagesPlugin,
    linkPreviewPlugin,
    standalonePagePlugin,
    elementIifePlugin,
    precacheManifestPlugin,
  ],
  // The policy allows no data: fonts, so nothing may be inlined.
  build: {
    outDir: 'dist',
    license: { fileName: 'licenses.md' },
    // Every browser that is built for preloads modules by itself.
    modulePreload: { polyfill: false },
    // Tells size-limit which file needs which.
    manifest: true,
    assetsInlineLimit: 0,
    ...(isSsrBuild ? {} : { rolldownOptions: bundleOptions }),
    // What may be loaded is held by size-limit, compressed and all files of the first load together.
    chunkSizeWarningLimit: 1_000,
    target: BROWSER_TARGETS,
  },
  // An address rather than "localhost", which may mean only IPv6.
  preview: { host: '127.0.0.1', port: Number(process.env['PORT'] ?? 4173) },
  test: {
    environment: 'node',
    // A test file is in the fast set unless the list names it. Without --project, both sets run.
    projects: [
      {
        extends: true,
        test: {
          name: 'fast',
          include: ['{src,scripts}/**/*.test.{ts,tsx}'],
          exclude: slowUnitTests,
        },
      },
      { extends: true, test: { name: 'slow', include: slowUnitTests } },
    ],
    setupFiles: ['./scripts/test/property-seed.ts', './src/scenario/load-all-modules.ts'],
    // Properties run many cases, and a busy machine is no reason to fail one.
    testTimeout: 120_000,
    // Modules keep no state and are loaded once, not once a file; every core has files to run.
    isolate: false,
    maxWorkers: '100%',
    // Most of what an event allocates dies at once: with more room for that, tests take a tenth less time.
    execArgv: ['--max-semi-space-size=64'],
  },
}));
