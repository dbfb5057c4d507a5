/**
 * Lets Node import the app's modules for the unit tests. Vitest's own module runner turns every use
 * of an import into a call, and took 1.3 to 1.7 times the CPU time on two samples of the tests.
 */
import { readFileSync } from 'node:fs';
import { enableCompileCache, registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'rolldown/utils';

enableCompileCache('node_modules/.cache/node');

/** A style sheet's class is named by its key. */
const STYLES = 'export default new Proxy({}, { get: (_, name) => name });';

function compileJsx(url: string): string {
  const path = fileURLToPath(url);
  const { code, map, errors } = transformSync(path, readFileSync(path, 'utf8'), {
    define: { 'import.meta.env.PROD': 'false' },
    sourcemap: true,
  });
  if (errors[0]) throw errors[0];
  const mapBase64 = Buffer.from(JSON.stringify(map)).toString('base64');
  return `${code}//# sourceMappingURL=data:application/json;base64,${mapBase64}`;
}

registerHooks({
  resolve(specifier, context, next) {
    // All the test files of a worker share the crash trials of the question “sooner”.
    const isTrials =
      specifier === './endings.ts' && context.parentURL?.endsWith('/sooner/crash-state.ts');
    return next(isTrials ? './shared-trials.testkit.ts' : specifier, context);
  },
  load(url, context, next) {
    // Vitest adds a query to the URL of a test file.
    const [, extension] = /\.(css|tsx)(\?|$)/.exec(url) ?? [];
    if (!extension) return next(url, context);
    const source = extension === 'css' ? STYLES : compileJsx(url);
    return { format: 'module', source, shortCircuit: true };
  },
});
