import { defineConfig, esmExternalRequirePlugin, type Plugin } from 'vite';
import { generatePackageDeclaration } from './declaration.ts';

const emitDeclarationPlugin: Plugin = {
  name: 'declaration',
  generateBundle() {
    const source = generatePackageDeclaration();
    this.emitFile({ type: 'asset', fileName: 'redoscope.d.ts', source });
  },
};

/** Builds the Node side of the package: the CLI and the library, with all dependencies bundled. */
export default defineConfig({
  publicDir: false,
  plugins: [
    emitDeclarationPlugin,
    // Turn Commander's `require` calls into imports. On the `node` platform, the bundler would instead
    // import `node:module` in a shared chunk, and the library would not load in a browser.
    esmExternalRequirePlugin({ external: [/^node:/] }),
  ],
  // This library's browser build calls the platform's decoder, which in Node misreads some East
  // Asian text.
  resolve: { alias: { '@exodus/bytes/encoding-browser.js': '@exodus/bytes/encoding.js' } },
  // Use the browser builds of dependencies. They also run in Node, whereas Node builds would not
  // run in a browser.
  ssr: { noExternal: true, resolve: { conditions: ['module', 'browser', 'default'] } },
  build: {
    ssr: true,
    outDir: 'lib',
    license: { fileName: 'licenses.md' },
    target: 'node26',
    rolldownOptions: {
      platform: 'neutral',
      input: { command: 'src/node/cli/sim.ts', redoscope: 'src/node/package/redoscope.ts' },
      output: {
        // V8 treats a top-level `const` as a constant, but must reload a `var` on every use.
        topLevelVar: false,
        chunkFileNames: '[name].js',
        codeSplitting: { groups: [{ name: 'engine', minShareCount: 2 }] },
      },
    },
  },
});
