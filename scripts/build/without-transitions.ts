import type { Plugin } from 'vite';

const LEFT_OUT = 'd3-transition';
const STAND_IN = `\0${LEFT_OUT}`;

/**
 * d3-zoom ends transitions before it moves, so it brings all of them along, with everything that they can blend. Nothing
 * here has any: what moves is a function of simulated time.
 */
export const withoutTransitions: Plugin = {
  name: 'without-transitions',
  enforce: 'pre',
  apply: 'build',
  resolveId: (id) => (id === LEFT_OUT ? STAND_IN : null),
  load: (id) =>
    id === STAND_IN
      ? `import { selection } from 'd3-selection';
         selection.prototype.interrupt = function () { return this; };
         export const interrupt = () => {};`
      : null,
};
