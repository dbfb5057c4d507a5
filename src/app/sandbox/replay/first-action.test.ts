import { expect, it } from 'vitest';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { performActWithToast } from '../../commands/acts.ts';
import { linkTo, receive, scriptedRun } from './replay.testkit.ts';

type Recipient = Awaited<ReturnType<typeof receive>>;
type Step = (recipient: Recipient) => unknown;

const RUN = scriptedRun([[20, { op: 'crash', target: 'B2' }]]);
const KILL: Act = { op: 'crash', target: 'A1' };

async function playsAfter(step: Step, act = KILL, reducedMotion = false): Promise<boolean> {
  const recipient = await receive(linkTo(RUN, 40), reducedMotion);
  await step(recipient);
  expect(recipient.player.isPlaying()).toBe(false);
  await recipient.presenter.controls.act(act);
  return recipient.player.isPlaying();
}

const finishReplay: Step = async ({ watch, next, screen }) => {
  for (await watch(); screen().steps;) await next();
};

it('plays the restart that a recipient asks for, as its caption says', async () => {
  const { presenter, player, screen } = await receive(linkTo(RUN, 40), false);
  await presenter.controls.act({ op: 'restore', target: 'B2' });
  expect(screen().caption.detail).toContain('Playback skips the wait.');
  expect(player.isPlaying()).toBe(true);
});

it.each<[string, Step]>([
  ['a link', () => {}],
  ['a replay', ({ watch }) => watch()],
  ['the end of a replay', finishReplay],
  ['an embed', ({ presenter }) => presenter.setOptions({ hasAccount: false })],
  [
    'a tour',
    ({ presenter, player }) => {
      presenter.setOptions({ hasAccount: false, isInTour: true });
      player.seek(endOfInstant(45_000));
    },
  ],
])('plays after an action in %s, unless motion is reduced', async (_, arrive) => {
  expect(await playsAfter(arrive)).toBe(true);
  expect(await playsAfter(arrive, KILL, true)).toBe(false);
});

it('plays after an action from Search', async () => {
  const { app, player } = await receive(linkTo(RUN, 40), false);
  performActWithToast(player, app.store, KILL);
  expect(player.isPlaying()).toBe(true);
});

it.each<[string, Step, Act]>([
  ['has paused', ({ player }) => [player.play(), player.pause()], KILL],
  ['has moved the playhead', ({ player }) => player.seek(endOfInstant(30_000)), KILL],
  ['has opened a preset', ({ player }) => player.open(scriptedRun([])), KILL],
  ['is refused', () => {}, { op: 'crash', target: 'B2' }],
])('stays paused for a reader who %s', async (_, step, act) => {
  expect(await playsAfter(step, act)).toBe(false);
});
