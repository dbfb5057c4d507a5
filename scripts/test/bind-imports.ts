import type { Plugin } from 'vite';

const NAMED_IMPORT = /^import \{([^}]+)\} from ("\.[^"]+\.tsx?");$/gm;

/**
 * Reads each imported name once, when a module loads under Vitest. Vitest otherwise turns every use
 * of an import into a getter call that V8 cannot inline, which slows down the simulator. This
 * saves 15% of the CPU time, measured side by side on a fifth of the unit tests.
 *
 * The result is equivalent because no module reassigns an export, and architecture.test.ts forbids
 * import cycles. However, `vi.spyOn` cannot replace a module's export; use `vi.mock` for that.
 */
export const bindImportsPlugin: Plugin = {
  name: 'bind-imports',
  apply: (_, { mode }) => mode === 'test',
  // Runs after TypeScript is compiled, so the type imports are gone.
  enforce: 'post',
  transform: (code) => ({
    code: code.replace(NAMED_IMPORT, (_, names: string, path: string, offset: number) => {
      const module = `__module${offset}`;
      return `import * as ${module} from ${path}; const {${names.replaceAll(' as ', ': ')}} = ${module};`;
    }),
    // No line moves, so the existing source map still applies.
    map: null,
  }),
};
