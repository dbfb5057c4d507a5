import type { Plugin } from 'vite';
import { ELEMENT_SCRIPT_FILE } from './file-names.ts';

/** A script that shares a page with others keeps its names to itself. */
export const elementIifePlugin: Plugin = {
  name: 'element-alone',
  apply: 'build',
  generateBundle(_, bundle) {
    const element = bundle[ELEMENT_SCRIPT_FILE];
    // Builds for Node have none.
    if (element?.type !== 'chunk') return;
    if (element.imports.length > 0 || element.exports.length > 0)
      this.error('the element is not one script');
    element.code = `(()=>{${element.code.trim()}})();\n`;
  },
};
