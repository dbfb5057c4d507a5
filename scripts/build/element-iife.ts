import type { Plugin } from 'vite';
import { ELEMENT_SCRIPT_FILE } from './file-names.ts';

/**
 * Wraps the custom element's script in an IIFE, so that its names do not leak into the host page's
 * global scope.
 */
export const elementIifePlugin: Plugin = {
  name: 'element-iife',
  apply: 'build',
  generateBundle(_, bundle) {
    const element = bundle[ELEMENT_SCRIPT_FILE];
    // Builds for Node do not include the element's script.
    if (element?.type !== 'chunk') return;
    if (element.imports.length > 0 || element.exports.length > 0)
      this.error('the custom element did not build to a single script');
    element.code = `(()=>{${element.code.trim()}})();\n`;
  },
};
