import { paceSkipsIdleTime } from '../player/pace-mode.ts';
import type { LoopRange } from '../run/playback-bounds.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { CommandContext, CommandSpec } from './command.ts';

export function playbackOptionCommands({ player, store }: CommandContext): readonly CommandSpec[] {
  const isGuided = (): boolean => paceSkipsIdleTime(store.getState().settings.pace, player);
  const isScaledByEvents = (): boolean => store.getState().settings.timeScale === 'beats';
  return [
    {
      id: 'guided-pace',
      title: () => 'Skip idle time',
      keywords: ['guided pace'],
      isPressed: isGuided,
      run: () => store.getState().updateSettings({ pace: isGuided() ? 'constant' : 'guided' }),
    },
    {
      id: 'beats-scale',
      title: () => 'Scale the timeline by events',
      keywords: ['timeline in beats', 'timeline by key events'],
      isPressed: isScaledByEvents,
      run: () =>
        store.getState().updateSettings({ timeScale: isScaledByEvents() ? 'time' : 'beats' }),
    },
    ...loopCommands(player),
  ];
}

/**
 * The minimum distance from the center of a new loop to either end. Above this minimum, a new loop
 * covers one fifth of the run.
 */
const MIN_LOOP_HALF_WIDTH_US = 1_000;

/**
 * Returns a loop range centered on `shownUs`, shifted if necessary to fit between time zero and
 * `edgeUs`, the furthest time reached.
 */
function loopAround(shownUs: number, edgeUs: number): LoopRange {
  const halfWidthUs = Math.max(MIN_LOOP_HALF_WIDTH_US, edgeUs / 10);
  const toUs = Math.min(shownUs + halfWidthUs, Math.max(edgeUs, 2 * halfWidthUs));
  return { fromUs: Math.max(0, toUs - 2 * halfWidthUs), toUs };
}

function loopCommands(player: RunPlayer): readonly CommandSpec[] {
  const currentLoop = (): LoopRange =>
    player.loop() ?? loopAround(player.shownUs(), player.edge().timeUs);
  return [
    {
      id: 'loop',
      title: () => (player.loop() ? 'Stop looping' : 'Loop around this moment'),
      keywords: ['repeat'],
      isPressed: () => player.loop() !== null,
      run: () => player.setLoop(player.loop() ? null : currentLoop()),
    },
    {
      id: 'loop-from',
      title: () => 'Set loop start here',
      run: () => player.setLoop(withLoopStart(player.shownUs(), currentLoop())),
    },
    {
      id: 'loop-to',
      title: () => 'Set loop end here',
      enabled: () => player.shownUs() > 0 || 'Already at the start of the run.',
      run: () => player.setLoop(withLoopEnd(player.shownUs(), currentLoop())),
    },
  ];
}

/** Moves the start of the loop. The end moves only if it would no longer come after the start. */
const withLoopStart = (fromUs: number, { toUs }: LoopRange): LoopRange => ({
  fromUs,
  toUs: toUs > fromUs ? toUs : fromUs + MIN_LOOP_HALF_WIDTH_US,
});

const withLoopEnd = (toUs: number, { fromUs }: LoopRange): LoopRange => ({
  fromUs: fromUs < toUs ? fromUs : Math.max(0, toUs - MIN_LOOP_HALF_WIDTH_US),
  toUs,
});
