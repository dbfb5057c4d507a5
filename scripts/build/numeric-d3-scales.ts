import type { Plugin } from 'vite';

const GENERIC_INTERPOLATOR = /\/node_modules\/d3-interpolate\/src\/value\.js$/;

/**
 * Restricts D3's generic `interpolate` to numbers. Every scale uses it by default, which would pull
 * d3-color and the string, date and object interpolators into the bundle. The app's scales map only
 * to pixels.
 */
export const numericD3ScalesPlugin: Plugin = {
  name: 'numeric-d3-scales',
  enforce: 'pre',
  apply: 'build',
  load: (id) =>
    GENERIC_INTERPOLATOR.test(id)
      ? `import interpolateNumber from './number.js';
         export default function interpolate(a, b) {
           if (typeof b !== 'number') throw new TypeError('This build interpolates only numbers.');
           return interpolateNumber(a, b);
         }`
      : null,
};
