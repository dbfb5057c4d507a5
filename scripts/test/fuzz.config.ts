import { defineConfig } from 'vite';
import { sharedShapesPlugin } from './shared-shapes.ts';

/** Bundles the fuzzer that `--ssr` names into one file, which runs faster than the separate modules. */
export default defineConfig({
  mode: 'test',
  logLevel: 'warn',
  publicDir: false,
  plugins: [sharedShapesPlugin],
  build: {
    rolldownOptions: {
      // Removing dead code would also remove the plugin's empty spreads.
      treeshake: false,
      output: {
        minify: false,
        codeSplitting: false,
        entryFileNames: '[name].mjs',
        // V8 treats a top-level `const` as a constant, but must reload a `var` on every use.
        topLevelVar: false,
      },
    },
  },
});
