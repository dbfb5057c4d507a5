import { expect, it } from 'vitest';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { AppServices } from '../app.ts';
import { performActWithToast } from '../commands/acts.ts';
import { openLesson } from './lesson.testkit.ts';

it.each(['s04.scrub', 's09.two-each', 'row', 'page', 'reader'] as const)(
  'takes the same step in %s if the press comes while a slow computer is still opening it',
  async (name) => {
    const [patient, hasty] = [await openLesson('#q=own'), await openLesson('#q=own')];
    await patient.press(() => patient.app.questions.open(name));
    await patient.move(1);

    const question = await hasty.app.questions.load(name);
    hasty.frames.costMs = 9;
    void hasty.app.questions.start(name, question ?? null, true);
    if (name === 's04.scrub') expect(hasty.app.player.state()).toBe('seeking');
    await hasty.move(1);
    await hasty.press(() => {});

    expect(hasty.caption().id).toBe(patient.caption().id);
    expect(hasty.app.player.hash()).toBe(patient.app.player.hash());
  },
);

const PUZZLE = 's15.stop-commits';
const KILL: Act = { op: 'crash', target: 'A2' };
const INPUTS = {
  click: ({ questions }: AppServices) => questions.guide.act(KILL),
  command: ({ player, store }: AppServices) => performActWithToast(player, store, KILL),
  button: ({ questions }: AppServices) => questions.guide.next({ label: 'Kill', acts: [KILL] }),
};

it.each([
  ['click', PUZZLE],
  ['command', PUZZLE],
  ['button', PUZZLE],
  ['click', 's04.scrub'],
  ['click', 'page'],
  ['click', 'reader'],
] as const)('applies a kill by %s only once %s has reached its opening', async (input, name) => {
  const [patient, hasty] = [await openLesson('#q=own'), await openLesson('#q=own')];
  await patient.press(() => patient.app.questions.open(name));
  await patient.press(() => INPUTS[input](patient.app));

  const question = await hasty.app.questions.load(name);
  hasty.frames.costMs = 50;
  void hasty.app.questions.start(name, question ?? null, true);
  expect(hasty.app.player.state()).toBe('seeking');
  void INPUTS[input](hasty.app);
  for (let frame = 0; frame < 20; frame++) await hasty.press(() => {});

  expect(patient.app.player.run().interventions.at(-1)?.act).toEqual(KILL);
  expect(hasty.app.player.run()).toEqual(patient.app.player.run());
});
