import { expect, it } from 'vitest';
import { presetWith } from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import { kill } from '../../../analysis/account/without/without.testkit.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { timeAxis } from './axis.ts';
import { layOutRow, listLanes } from './lanes.ts';
import { layOutMarks, placeMarks } from './layout.ts';
import { selectAction } from './selection.ts';

const WIDTH_PX = 1_000;
const run = presetWith('one-row', [
  [250, kill('A1')],
  [400, kill('W')],
  [20_000, { op: 'restore', target: 'W' }],
]);
const account = computeAccount(run, endOfInstant(millis(21_000)));

function labelsAt(ms: number) {
  const axis = timeAxis([account], account.untilUs, WIDTH_PX);
  const measure = (text: string): number => 6 * text.length;
  const space = { ...axis, widthPx: WIDTH_PX, isNarrow: false, measure };
  const selection = selectAction(account.entries, endOfInstant(millis(ms)));
  const [writes] = listLanes([account], null, space.spans, selection);
  const marks = layOutMarks(space, placeMarks(space, account.entries), selection?.entry);
  return [
    ...marks.filter(({ kind }) => kind === 'label'),
    ...layOutRow(space, writes!, account.untilUs),
  ].flatMap(({ text }) => text.replace(/\s/g, ' ') || []);
}

it('labels only outages and the selected action', () => {
  expect(labelsAt(300)).toEqual(['A1 killed', expect.stringMatching(/^stopped for \d+ s/)]);
  expect(labelsAt(21_000)).toEqual([
    'old writer restarted',
    expect.stringMatching(/^stopped for \d+ s/),
  ]);
});

it('splits the selected action’s failover into its phases', () => {
  expect(labelsAt(19_000)).toEqual(expect.arrayContaining(['writer killed', 'restarting 11 s']));
});
