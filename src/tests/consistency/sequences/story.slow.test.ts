/** The general sequences rarely reach a given lesson, so each later part of the story has its own. */

import { expect, it, vi } from 'vitest';
import { questionFragment } from '../../../app/store/navigation/question-fragment.ts';
import { STORY } from '../../../lessons/story/order.ts';
import { openAppDriver } from './app-driver.testkit.ts';
import { lessonSequence } from './commands.testkit.ts';
import { Survey } from './survey.testkit.ts';

/** Set the `SEEDS` environment variable, for example to 20, to try more. */
const SEED_COUNT = Number(process.env['SEEDS'] ?? 3);
const SHRINK_MS = 5_000;

it.each(STORY.map(({ name }) => name).slice(1))(
  'keeps %s consistent under random user actions',
  async (name) => {
    const survey = new Survey(
      () => openAppDriver(() => vi.dynamicImportSettled()),
      () => lessonSequence(questionFragment(name)),
    );
    // Each step of this part simulates a burst of writes.
    const seedCount = name === 'failover' ? Math.ceil(SEED_COUNT / 3) : SEED_COUNT;
    for (let seed = 1; seed <= seedCount; seed++) await survey.run(seed);
    const replayCommand = (seed: number) =>
      `SEEDS=${seed} npx vitest run sequences/story -t ${name}`;
    expect(await survey.report(replayCommand, SHRINK_MS)).toBe('');
    expect(survey.actionCount).toBeGreaterThan(5 * seedCount);
  },
);
