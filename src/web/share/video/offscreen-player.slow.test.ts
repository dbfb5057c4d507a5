import { expect, it } from 'vitest';
import { createPlayer } from '../../../app/player/create-player.ts';
import { FakeFrames } from '../../../app/player/player.testkit.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { endOfInstant, millis, seconds } from '../../../sim/engine/time.ts';
import { createOffscreenPlayer } from './offscreen-player.ts';
import { VIDEO_SIZES } from './video-options.ts';
import { VideoRenderer } from './video-renderer.ts';

const RUN = {
  ...createHomeRun(),
  interventions: [
    { at: endOfInstant(seconds(1)), act: { op: 'crash', target: 'B2' } },
    { at: endOfInstant(seconds(3)), act: { op: 'crash', target: 'W' } },
  ],
} as const;

function playerAt(timeUs: number) {
  const { player } = createPlayer(new FakeFrames(), RUN);
  player.seek(endOfInstant(timeUs));
  return player;
}

async function framesOf(source: ReturnType<typeof playerAt>, fromUs: number, hidesTools: boolean) {
  const scenes: unknown[] = [];
  const spec = {
    ...{ fromUs, toUs: fromUs + millis(500), rateUs: seconds(5), hidesTools },
    ...{ size: VIDEO_SIZES[0], theme: 'light', burnInCaptions: true, hasLink: true },
    displayOptions: { focusGroup: null, opened: undefined },
  };
  const surface = { measure: estimateTextWidth, paint: (scene: unknown) => scenes.push(scene) };
  const renderer = new VideoRenderer(createOffscreenPlayer(source), spec as never, surface);
  for (let frame = 0; frame < 6; frame++) await renderer.renderFrame(frame);
  return scenes;
}

it('does not simulate again what the source has simulated', async () => {
  const source = playerAt(seconds(30));
  const offscreen = createOffscreenPlayer(source);
  let newEventCount = 0;
  offscreen.subscribeToNewEvents(() => newEventCount++);
  offscreen.player.seek(source.position());
  await offscreen.player.settled();
  expect(offscreen.player.hash()).toBe(source.hash());
  expect(newEventCount).toBeLessThan(source.count() / 20);
});

it.for([0, 0.9, 2.9, 10, 19, 29.8])(
  'draws the same frames from %s s as a new player',
  async (s) => {
    const source = playerAt(seconds(30));
    for (const hidesTools of [true, false])
      expect(await framesOf(source, seconds(s), hidesTools)).toEqual(
        await framesOf(playerAt(0), seconds(s), hidesTools),
      );
  },
);

it('leaves the source unchanged', async () => {
  const [source, untouched] = [playerAt(seconds(2)), playerAt(seconds(2))];
  await framesOf(source, seconds(25), true);
  expect(source.edge()).toEqual(untouched.edge());
  for (const player of [source, untouched]) player.seek(endOfInstant(seconds(26)));
  expect(source.hash()).toBe(untouched.hash());
  expect(source.lifecycles()).toEqual(untouched.lifecycles());
  expect(source.landmarks()).toEqual(untouched.landmarks());
});
