import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { err, ok, type Result } from '../../../sim/engine/result.ts';

/**
 * Returns the folder of the built web app: `dist` in the package root, whether the package is
 * installed or a checkout.
 */
export function findDistFolder(): Result<string> {
  let root = import.meta.dirname;
  while (!existsSync(join(root, 'package.json')) && root !== dirname(root)) root = dirname(root);
  const folder = join(root, 'dist');
  return existsSync(join(folder, 'index.html'))
    ? ok(folder)
    : err('The app has not been built yet. In the checkout, run: npm run build');
}
