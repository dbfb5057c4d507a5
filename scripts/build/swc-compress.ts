import type { Plugin } from 'vite';

/**
 * Matches the modules that run for every event or frame, whose functions SWC must not inline. SWC
 * turns a function with one caller into a closure, which would be allocated on every call.
 */
const HOT_MODULE =
  /\/src\/(graphics|verify|analysis|sim(?!\/aurora\/(backup|control|narration|recovery)\/))\/|\/node_modules\/(react|scheduler|d3)/;

/** Captures the name in an unindented `function name` or `const name = (…) =>`. */
const TOP_LEVEL_FUNCTION = /^(?:function\*? |(?:const|var) (?=[\w$]+ = \())([\w$]+)/gm;

/**
 * Runs SWC's compressor on each chunk before Vite's own minifier. Unlike Vite's minifier, SWC
 * inlines top-level constants and functions that are used only once, so the chunk has fewer names
 * and compresses better.
 */
export const swcCompressPlugin: Plugin = {
  name: 'swc-compress',
  apply: (_, { command, isSsrBuild }) => command === 'build' && !isSsrBuild,
  async renderChunk(code, { modules }, { sourcemap }) {
    const hotFunctions = Object.entries(modules)
      .filter(([id]) => HOT_MODULE.test(id.replaceAll('\\', '/')))
      .flatMap(([, module]) => [...(module.code ?? '').matchAll(TOP_LEVEL_FUNCTION)])
      .map(([, name = '']) => name);
    // Imported here so that tests and the dev server do not load the native binary.
    const { minify } = await import('@swc/core');
    const result = await minify(code, {
      module: true,
      ecma: 2020,
      // Copying function bodies into their callers shortens the text but compresses worse.
      compress: { inline: 0, reduce_funcs: false, top_retain: hotFunctions },
      mangle: false,
      // Keep all comments: Vite's minifier reads the annotations in them and decides which to drop.
      format: { comments: 'all' },
      sourceMap: Boolean(sourcemap),
    });
    return { code: result.code, map: result.map ?? null };
  },
};
