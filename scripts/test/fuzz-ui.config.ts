import { defineConfig } from 'vite';

/** Bundles `fuzz-ui.ts` into one file, which runs faster than the separate modules. */
export default defineConfig({
  logLevel: 'warn',
  publicDir: false,
  build: {
    ssr: 'scripts/test/fuzz-ui.ts',
    outDir: 'node_modules/.cache/redoscope-ui',
    rolldownOptions: { output: { codeSplitting: false, entryFileNames: 'fuzz-ui.mjs' } },
  },
});
