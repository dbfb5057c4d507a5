import { readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';

const emitDeclarationPlugin: Plugin = {
  name: 'declaration',
  generateBundle() {
    const source = readFileSync('src/node/package/redoscope.d.ts');
    this.emitFile({ type: 'asset', fileName: 'redoscope.d.ts', source });
  },
};

/** What the package has for Node: the command, and what programs import. All that they need is in it. */
export default defineConfig({
  publicDir: false,
  plugins: [emitDeclarationPlugin],
  // What runs in browsers runs in Node, and the other way round it would not.
  ssr: { noExternal: true, resolve: { conditions: ['module', 'browser', 'default'] } },
  build: {
    ssr: true,
    outDir: 'lib',
    license: { fileName: 'licenses.md' },
    target: 'node20',
    rolldownOptions: {
      input: { command: 'src/node/cli/sim.ts', redoscope: 'src/node/package/redoscope.ts' },
      output: {
        chunkFileNames: '[name].js',
        codeSplitting: { groups: [{ name: 'engine', minShareCount: 2 }] },
      },
    },
  },
});
