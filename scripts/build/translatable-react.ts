import { resolve } from 'node:path';
import type { Plugin } from 'vite';

const REACT_DOM = /\/node_modules\/react-dom\/cjs\/react-dom-client\.production\.js$/;
const WRITES_MODULE = 'src/web/kit/translation/react-writes.ts';

/** Each place where React DOM changes an element's children or text, and the call that replaces it. */
const REPLACEMENTS: readonly (readonly [pattern: RegExp, replacement: string])[] = [
  [/(\w+)\.appendChild\((\w+\.stateNode)\)/g, 'writes.appendInitialChild($1, $2)'],
  [
    /before \? parent\.insertBefore\((\w+), before\) : parent\.appendChild\(\1\)/g,
    'writes.insertChild(parent, $1, before)',
  ],
  [/hostParent\.removeChild\((\w+\.stateNode)\)/g, 'writes.removeChild(hostParent, $1)'],
  [/\((\w+)\.nodeValue = (\w+)\)/g, 'writes.setNodeText($1, $2)'],
  // Suspense hides text by emptying it.
  [/\((\w+\.stateNode)\.nodeValue = (isHidden [^)]+)\)/g, 'writes.setNodeText($1, $2)'],
  [/^function setTextContent\(.*?^\}/gms, 'var setTextContent = writes.setElementText;'],
];

/**
 * Routes React DOM's writes through `react-writes.ts`, so that the workbench survives page
 * translation. React has no hook for this. Patching the DOM's prototypes instead would also
 * intercept the translators that run as page scripts, as Chrome's does on iOS.
 */
export const translatableReactPlugin: Plugin = {
  name: 'translatable-react',
  enforce: 'pre',
  apply: 'build',
  transform: {
    filter: { id: REACT_DOM },
    handler(source) {
      const code = REPLACEMENTS.reduce((text, [pattern, replacement]) => {
        const count = text.match(pattern)?.length ?? 0;
        if (count !== 1) this.error(`React DOM has changed: ${pattern} has ${count} matches.`);
        return text.replace(pattern, replacement);
      }, source);
      const path = JSON.stringify(resolve(WRITES_MODULE));
      return code.replace('"use strict";', (strict) => `${strict} var writes = require(${path});`);
    },
  },
};
