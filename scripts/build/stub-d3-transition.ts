import type { Plugin } from 'vite';

const STUBBED_MODULE = 'd3-transition';
const STUB_ID = `\0${STUBBED_MODULE}`;

/**
 * Replaces d3-transition with a stub. d3-zoom imports it to interrupt transitions, which would pull
 * the whole library and its interpolators into the bundle. The app uses no D3 transitions: all
 * animation is a function of simulated time.
 */
export const stubD3TransitionPlugin: Plugin = {
  name: 'stub-d3-transition',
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
