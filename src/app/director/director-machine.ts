/**
 * Says what the screen is doing, and what each press means there. `mode` names the driver whose caption
 * is shown. `tour` stands in front of it: at a moment, the author's caption leads, and the remote moves
 * the tour. The machine only names its actions, and `director.ts` runs them.
 */
import { assign, raise, setup } from 'xstate';
import type { Position } from '../../sim/engine/time.ts';
import type { Direction } from './driver.ts';

/** These last while their screen or their steps do, even if another mode covers them. */
export type LastingMode = 'racing' | 'stepping' | 'teaching';
export type Mode = LastingMode | 'live' | 'replaying';
export type TourPhase = 'none' | 'moment' | 'detour';

export interface Press {
  readonly direction: Direction;
  /** A screen's `button` bypasses a tour. So does an `inner` press, which also never leads on. */
  readonly kind: 'remote' | 'button' | 'inner';
  /** True if the mode has a use for a press that a tour would otherwise take. */
  readonly isLent?: boolean;
  readonly keepsDetour?: boolean;
}

export type DirectorEvent =
  | { readonly type: 'START' | 'END'; readonly mode: LastingMode }
  | { readonly type: 'REPLAY'; readonly returnTo: Position }
  | { readonly type: 'TOUR'; readonly phase: TourPhase }
  /** `NO_STOP` follows a `MOVE` for which the mode's driver has no stop. */
  | ({ readonly type: 'REMOTE' | 'MOVE' | 'NO_STOP' } & Press)
  | { readonly type: 'END_REPLAY' | 'MAIN' | 'ESCAPE' | 'TOGGLE' | 'PLAY' | 'PAUSE' }
  | { readonly type: 'LEAVE'; readonly plays: boolean }
  /** Scrubbing, a step by events, or any other jump that the user or a program asks for. */
  | { readonly type: 'JUMP'; jump(): void };

interface DirectorContext {
  readonly started: readonly LastingMode[];
  /** Where a replay ends if the user leaves it early. */
  readonly returnTo: Position | null;
}

export type DirectorAction =
  | ('move' | 'leadOn' | 'start' | 'leave' | 'moveTour' | 'returnToMoment')
  | ('toggle' | 'play' | 'pause' | 'jump' | 'toggleReplay' | 'cancelReplay');

const machineSetup = setup({
  types: { context: {} as DirectorContext, events: {} as DirectorEvent },
  actions: {} as Record<DirectorAction, () => void>,
  guards: {
    hasStarted: ({ context }, mode: LastingMode) => context.started.includes(mode),
    hasEnded: ({ context }, mode: LastingMode) => !context.started.includes(mode),
    isPhase: ({ event }, phase: TourPhase) => 'phase' in event && event.phase === phase,
    isRemote: ({ event }) => 'kind' in event && event.kind === 'remote',
    mayLeadOn: ({ event }) => 'kind' in event && event.kind !== 'inner',
    isLent: ({ event }) => 'kind' in event && !!event.isLent,
    keepsDetour: ({ event }) => 'kind' in event && !!event.keepsDetour,
  },
});

const coveredBy = (...modes: LastingMode[]) =>
  modes.map((mode) => ({ guard: { type: 'hasStarted', params: mode }, target: mode }) as const);
/** `live` then passes on to any mode that was covered. */
const atEndOf = (mode: LastingMode) =>
  ({ guard: { type: 'hasEnded', params: mode }, target: 'live' }) as const;
const keepReturn = machineSetup.assign({
  returnTo: ({ event }) => ('returnTo' in event ? event.returnTo : null),
});
const replay = { target: 'replaying', actions: keepReturn } as const;

const passOn = machineSetup.raise(({ event }) => ({ ...(event as Press), type: 'MOVE' }));
const lend = { guard: 'isLent', actions: passOn } as const;
const endDetour = { guard: 'keepsDetour', actions: 'returnToMoment' } as const;
const moveTour = { guard: 'isRemote', actions: 'moveTour' } as const;
const leadOn = { guard: 'mayLeadOn', actions: 'leadOn' } as const;

export const directorMachine = machineSetup.createMachine({
  context: { started: [], returnTo: null },
  type: 'parallel',
  states: {
    mode: {
      initial: 'live',
      on: {
        START: {
          actions: assign(({ context, event }) => ({ started: [...context.started, event.mode] })),
        },
        END: {
          actions: assign(({ context, event }) => ({
            started: context.started.filter((mode) => mode !== event.mode),
          })),
        },
        MOVE: { actions: 'move' },
        MAIN: { actions: raise({ type: 'MOVE', direction: 1, kind: 'button' }) },
        LEAVE: { actions: 'leave' },
        TOGGLE: { actions: 'toggle' },
        PLAY: { actions: 'play' },
        PAUSE: { actions: 'pause' },
        JUMP: { actions: 'jump' },
      },
      states: {
        live: {
          always: coveredBy('teaching', 'stepping', 'racing'),
          on: { MAIN: { actions: 'start' }, REPLAY: replay },
        },
        racing: {
          always: [...coveredBy('teaching', 'stepping'), atEndOf('racing')],
          on: { REPLAY: replay },
        },
        stepping: {
          always: [...coveredBy('teaching'), atEndOf('stepping')],
          on: { REPLAY: replay },
        },
        replaying: {
          always: coveredBy('teaching'),
          on: {
            MAIN: { actions: 'toggleReplay' },
            TOGGLE: { actions: 'toggleReplay' },
            PLAY: { target: 'live', actions: 'play' },
            JUMP: { target: 'live', actions: 'jump' },
            END_REPLAY: 'live',
          },
          exit: [keepReturn, 'cancelReplay'],
        },
        teaching: { always: atEndOf('teaching') },
      },
    },
    tour: {
      initial: 'none',
      on: {
        TOUR: (['none', 'moment', 'detour'] as const).map(
          (phase) => ({ guard: { type: 'isPhase', params: phase }, target: `.${phase}` }) as const,
        ),
      },
      states: {
        none: {
          on: {
            REMOTE: { actions: passOn },
            NO_STOP: leadOn,
            ESCAPE: { actions: raise({ type: 'LEAVE', plays: true }) },
          },
        },
        moment: { on: { REMOTE: [lend, moveTour], NO_STOP: [moveTour, leadOn] } },
        detour: {
          on: { REMOTE: [lend, endDetour, moveTour], NO_STOP: [endDetour, moveTour, leadOn] },
        },
      },
    },
  },
});
