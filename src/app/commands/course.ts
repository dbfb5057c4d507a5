import type { Loop } from '../run/course.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { always } from './always.ts';
import type { Command, CommandContext } from './command.ts';

/** How time is played and laid out: pace, scale, loop, and the ways a run has gone. */
export function courseCommands({ player, store }: CommandContext): readonly Command[] {
  return [
    paceCommand(store),
    scaleCommand(store),
    ...loopCommands(player),
    {
      id: 'history',
      group: 'Time',
      title: () => 'Run history',
      others: ['history of this run'],
      keys: [],
      enabled: always,
      run: () => store.getState().openDialog('history'),
    },
  ];
}

function paceCommand(store: AppStore): Command {
  const isGuided = (): boolean => store.getState().settings.pace === 'guided';
  return {
    id: 'guided-pace',
    group: 'Time',
    title: () => 'Skip idle time',
    others: ['guided pace'],
    keys: [],
    enabled: always,
    pressed: isGuided,
    run: () => store.getState().change({ pace: isGuided() ? 'steady' : 'guided' }),
  };
}

function scaleCommand(store: AppStore): Command {
  const isInBeats = (): boolean => store.getState().settings.timeScale === 'beats';
  return {
    id: 'beats-scale',
    group: 'Time',
    title: () => 'Scale the timeline by key events',
    others: ['timeline in beats'],
    keys: [],
    enabled: always,
    pressed: isInBeats,
    run: () => store.getState().change({ timeScale: isInBeats() ? 'time' : 'beats' }),
  };
}

/** A new loop is a fifth of the run, this at least. */
const MIN_LOOP_HALF_WIDTH_US = 1_000;

/** Around a moment, within what has been computed. */
function loopAround(shownUs: number, edgeUs: number): Loop {
  const sideUs = Math.max(MIN_LOOP_HALF_WIDTH_US, edgeUs / 10);
  const toUs = Math.min(shownUs + sideUs, Math.max(edgeUs, 2 * sideUs));
  return { fromUs: Math.max(0, toUs - 2 * sideUs), toUs };
}

function loopCommands(player: RunPlayer): readonly Command[] {
  const around = (): Loop => player.loop() ?? loopAround(player.shownUs(), player.edge().timeUs);
  return [
    {
      id: 'loop',
      group: 'Time',
      title: () => (player.loop() ? 'Stop looping' : 'Loop around this moment'),
      others: ['repeat'],
      keys: [],
      enabled: always,
      pressed: () => player.loop() !== null,
      run: () => player.setLoop(player.loop() ? null : around()),
    },
    {
      id: 'loop-from',
      group: 'Time',
      title: () => 'Set loop start here',
      keys: [],
      enabled: always,
      run: () => player.setLoop(startingAt(player.shownUs(), around())),
    },
    {
      id: 'loop-to',
      group: 'Time',
      title: () => 'Set loop end here',
      keys: [],
      enabled: () => player.shownUs() > 0 || 'Already at the start of the run.',
      run: () => player.setLoop(endingAt(player.shownUs(), around())),
    },
  ];
}

/** The other end stays where it is, unless that would be before this one. */
const startingAt = (fromUs: number, { toUs }: Loop): Loop => ({
  fromUs,
  toUs: toUs > fromUs ? toUs : fromUs + MIN_LOOP_HALF_WIDTH_US,
});

const endingAt = (toUs: number, { fromUs }: Loop): Loop => ({
  fromUs: fromUs < toUs ? fromUs : Math.max(0, toUs - MIN_LOOP_HALF_WIDTH_US),
  toUs,
});
