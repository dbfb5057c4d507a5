import type { Plugin } from 'vite';

/**
 * Adds V8's explicit compile hint to the named chunks. Chromium then compiles their functions on a
 * background thread during the download, instead of on the main thread at each first call. Other
 * browsers ignore the comment.
 */
export const eagerCompilePlugin = (chunkNames: readonly string[]): Plugin => ({
  name: 'eager-compile',
  apply: 'build',
  // Vite adds its own code to the start of a chunk, and the hint must precede all code.
  generateBundle: {
    order: 'post',
    handler(_, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === 'chunk' && chunkNames.includes(file.name))
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
});
