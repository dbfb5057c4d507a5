import type { Plugin } from 'vite';

/**
 * Runs SWC's compressor on each chunk before Vite's own minifier. Unlike that minifier, it inlines top-level constants
 * and functions that are used only once, which makes the compressed scripts about 3% smaller.
 */
export const swcCompress: Plugin = {
  name: 'swc-compress',
  apply: (_, { command, isSsrBuild }) => command === 'build' && !isSsrBuild,
  async renderChunk(code, _, { sourcemap }) {
    // Imported here so that tests and the dev server do not load the native binary.
    const { minify } = await import('@swc/core');
    const result = await minify(code, {
      module: true,
      ecma: 2020,
      // Copying function bodies into their callers shortens the text but compresses worse.
      compress: { inline: 0, reduce_funcs: false },
      mangle: false,
      // Vite's minifier reads the annotations, and decides which comments stay.
      format: { comments: 'all' },
      sourceMap: Boolean(sourcemap),
    });
    return { code: result.code, map: result.map ?? null };
  },
};
