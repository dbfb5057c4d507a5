import { expect, it } from 'vitest';
import { PRESETS } from '../presets.ts';
import { DEMONSTRATIONS } from './demonstrations.ts';
import { groupByTopic } from './topics.ts';

it('lists each scenario once, and gives a topic to exactly those with a script', () => {
  const groups = groupByTopic(PRESETS).map(({ scenarios }) => scenarios.map(({ id }) => id));
  expect(groups.flat().toSorted()).toEqual(PRESETS.map(({ id }) => id).toSorted());
  expect(groups.slice(0, -1).flat().toSorted()).toEqual(
    DEMONSTRATIONS.map(({ scenario }) => scenario.id).toSorted(),
  );
});
