import type { Plugin } from 'vite';

/**
 * Lets all the test files of a worker share the crash trials of the question “sooner”. `vi.mock`
 * cannot do this, because it does not reach a module that an earlier file has already loaded.
 */
export const shareTrialsPlugin: Plugin = {
  name: 'share-trials',
  apply: (_, { mode }) => mode === 'test',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^\.\/endings\.ts$/ },
    handler(_, importer) {
      if (!importer?.endsWith('/story/sooner/crash-state.ts')) return null;
      return this.resolve('./shared-trials.testkit.ts', importer);
    },
  },
};
