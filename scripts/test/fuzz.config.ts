import { defineConfig } from 'vite';

/** Bundles the fuzzer that `--ssr` names into one file, which runs faster than the separate modules. */
export default defineConfig({
  logLevel: 'warn',
  publicDir: false,
  build: {
    rolldownOptions: {
      output: {
        codeSplitting: false,
        entryFileNames: '[name].mjs',
        // V8 treats a top-level `const` as a constant, but must reload a `var` on every use.
        topLevelVar: false,
      },
    },
  },
});
