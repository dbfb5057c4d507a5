import type { Plugin } from 'vite';

/**
 * The start of an object literal that begins with a spread and has more properties. The compiler
 * indents with tabs and the sources have none, so this cannot match inside a string.
 */
const LEADING_SPREAD = /\{(?=\n\t+\.\.\.)/g;

/**
 * Rewrites `{ ...a, b }` as the equivalent `{ ...null, ...a, b }` under Vitest.
 *
 * V8 clones the first spread of a literal, and in Node 20 the clones do not share hidden classes.
 * Code that reads the simulator's immutable state then keeps missing its inline caches. After an
 * empty spread, V8 adds the properties one by one, so objects with the same keys share a class.
 */
export const sharedShapesPlugin: Plugin = {
  name: 'shared-shapes',
  apply: (_, { mode }) => mode === 'test' && process.versions.node.startsWith('20.'),
  enforce: 'post',
  transform: {
    filter: { id: /\.tsx?$/ },
    // No code moves, so the existing source map still applies.
    handler: (code) => ({ code: code.replace(LEADING_SPREAD, '{ ...null,'), map: null }),
  },
};
