import type { Plugin } from 'vite';

const STUBBED_MODULE = 'd3-transition';
const STUB_ID = `\0${STUBBED_MODULE}`;

/**
 * d3-zoom ends transitions before it moves, so it brings all of them along, with everything that they can blend. Nothing
 * here has any: what moves is a function of simulated time.
 */
export const stubD3TransitionPlugin: Plugin = {
  name: 'without-transitions',
  enforce: 'pre',
  apply: 'build',
  resolveId: (id) => (id === STUBBED_MODULE ? STUB_ID : null),
  load: (id) =>
    id === STUB_ID
      ? `import { selection } from 'd3-selection';
         selection.prototype.interrupt = function () { return this; };
         export const interrupt = () => {};`
      : null,
};
