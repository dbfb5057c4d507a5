import { setup } from 'xstate';

export type PlayerEvent =
  | { readonly type: 'PLAY' }
  | { readonly type: 'PAUSE' }
  /** Starts the animation of a forward step. */
  | { readonly type: 'STEP' }
  /** The step animation has finished. */
  | { readonly type: 'ARRIVE' }
  /** The player jumps to another position or another run. */
  | { readonly type: 'JUMP' }
  /** A jump, or the search for a step's target, is taking longer than one time slice. */
  | { readonly type: 'SEEK' }
  /** The long jump or search has finished. */
  | { readonly type: 'FOUND' }
  | { readonly type: 'HIDE' }
  | { readonly type: 'SHOW' };

/**
 * The player's state machine, with parallel regions for the playback mode and page visibility.
 * Animation frames are requested only in states tagged `moving`, and only while the page is
 * visible.
 */
export const playerMachine = setup({ types: { events: {} as PlayerEvent } }).createMachine({
  id: 'player',
  type: 'parallel',
  states: {
    mode: {
      initial: 'paused',
      states: {
        paused: { on: { PLAY: 'playing', STEP: 'stepping', SEEK: 'seeking' } },
        playing: {
          tags: 'moving',
          on: { PAUSE: 'paused', JUMP: 'paused', STEP: 'stepping', SEEK: 'seeking' },
        },
        stepping: {
          tags: 'moving',
          on: { PAUSE: 'paused', JUMP: 'paused', ARRIVE: 'paused', PLAY: 'playing' },
        },
        seeking: {
          tags: 'moving',
          on: {
            PAUSE: 'paused',
            JUMP: 'paused',
            FOUND: 'paused',
            STEP: 'stepping',
            PLAY: 'playing',
          },
        },
      },
    },
    page: {
      initial: 'visible',
      states: {
        visible: { tags: 'seen', on: { HIDE: 'hidden' } },
        hidden: { on: { SHOW: 'visible' } },
      },
    },
  },
});
