import { setup } from 'xstate';

/**
 * The state of the current story step: none is open (`closed`), its condition is not met yet
 * (`waiting`), it is completed (`done`), or the user has left its run (`diverged`).
 */
export const storyMachine = setup({
  types: {
    events: {} as
      | { readonly type: 'OPEN' }
      | { readonly type: 'COMPLETE' }
      | { readonly type: 'DIVERGE' }
      | { readonly type: 'RETURN'; readonly isCompleted: boolean }
      | { readonly type: 'UNDONE' }
      | { readonly type: 'CLOSE' },
  },
}).createMachine({
  initial: 'closed',
  on: { OPEN: '.waiting', CLOSE: '.closed' },
  states: {
    closed: {},
    waiting: { on: { COMPLETE: 'done', DIVERGE: 'diverged' } },
    done: { on: { DIVERGE: 'diverged', UNDONE: 'waiting' } },
    diverged: {
      on: {
        RETURN: [
          { guard: ({ event }) => event.isCompleted, target: 'done' },
          { target: 'waiting' },
        ],
      },
    },
  },
});
