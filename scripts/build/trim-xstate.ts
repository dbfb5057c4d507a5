import { type Plugin, parseSync } from 'vite';

/**
 * Methods that serialize, persist or debug machines. Redoscope replays a run from its seed and never calls them, but
 * a bundler cannot remove unused methods from a class.
 */
const UNUSED_METHODS: Readonly<Record<string, readonly string[]>> = {
  StateNode: ['definition', 'toJSON'],
  StateMachine: ['definition', 'toJSON', 'microstep', 'getPersistedSnapshot', 'restoreSnapshot'],
  Actor: ['attachDevTools', 'getPersistedSnapshot', 'on', 'select', 'toJSON'],
};

/**
 * XState functions that implement child actors, messages between actors and history states. They
 * are unused because the simulation kernel manages actors and messages itself.
 */
const UNUSED_FUNCTIONS: readonly string[] = [
  ...['resolveSpawn', 'executeSpawn', 'resolveReferencedActor', 'resolveStop', 'executeStop'],
  ...['resolveSendTo', 'retryResolveSendTo', 'executeSendTo', 'resolveEmit', 'executeEmit'],
  'resolveHistoryDefaultTransition',
];

/**
 * Replaces the bodies of `UNUSED_METHODS` and `UNUSED_FUNCTIONS` with a `throw` in the browser
 * build, so that the bundler can drop their code and their helpers.
 */
export const trimXstatePlugin: Plugin = {
  name: 'trim-xstate',
  apply: (_, { command, isSsrBuild }) => command === 'build' && !isSsrBuild,
  transform: {
    filter: { id: /\/node_modules\/xstate\// },
    handler(code, id) {
      const bodies = parseSync(id, code).program.body.flatMap((node) => {
        if (node.type === 'FunctionDeclaration')
          return UNUSED_FUNCTIONS.includes(node.id?.name ?? '') ? (node.body ?? []) : [];
        if (node.type !== 'ClassDeclaration') return [];
        const unused = UNUSED_METHODS[node.id?.name ?? ''] ?? [];
        return node.body.body.flatMap((member) =>
          member.type === 'MethodDefinition' &&
          member.key.type === 'Identifier' &&
          unused.includes(member.key.name)
            ? (member.value.body ?? [])
            : [],
        );
      });
      const trimmed = bodies.reduceRight((text, { start, end }) => {
        // Preserve the line breaks so that the source map stays valid.
        const lineBreaks = text.slice(start, end).replace(/[^\n]/g, '');
        return `${text.slice(0, start)}{throw Error('removed by trim-xstate')${lineBreaks}}${text.slice(end)}`;
      }, code);
      return { code: trimmed, map: null };
    },
  },
};
