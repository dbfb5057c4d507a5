import { median } from 'd3-array';
import { expect, it } from 'vitest';
import { AckedCommitHistory } from '../../../analysis/writes/acked-commits.ts';
import { IncrementalRunReader } from '../../../app/selectors/run-reader.ts';
import { renderPage } from '../../../tests/kit/render.testkit.tsx';
import {
  advanceMs,
  click,
  expectEventsListed,
  get,
  getAll,
  inspect,
  intervene,
  press,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  seek,
  textsOf,
} from '../../../tests/kit/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

async function recordCommits(slowNode?: string) {
  const run = { id: 'one-group', config: { workload: { perSecond: 100 } } };
  const { app } = await renderPage({ run });
  if (slowNode) await intervene({ op: 'slow', target: slowNode, on: true });
  await seek(1_500_000);
  const { all } = new IncrementalRunReader(() => new AckedCommitHistory()).readToPlayhead(
    app.player,
  );
  return { commits: all, medianUs: median(all, ({ waitedUs }) => waitedUs)! };
}

it('a segment that is ten times slower acknowledges last and does not change the median commit latency', async () => {
  const before = await recordCommits();
  const after = await recordCommits('C1');
  expect(Math.abs(after.medianUs - before.medianUs) / before.medianUs).toBeLessThan(0.15);
  const sixth = after.commits.flatMap(({ acks }) => acks[5]?.host ?? []);
  expect(sixth.length).toBeGreaterThan(20);
  expect(sixth.filter((host) => host === 'C1').length / sixth.length).toBeGreaterThan(0.9);
});

it('a cache miss reads the page from storage, which reconstructs it from redo records', async () => {
  const run = { id: 'tiny-cache', config: { workload: { perSecond: 100 } } };
  const { api } = await renderWarmedUpRun({ ui: <SidePanels />, run });
  await press('r');
  await advanceMs(200);
  expect(api.events({ type: 'READ_PAGE' }).length).toBeGreaterThan(0);
  await expectEventsListed('reconstructs', [
    /reconstructs page \d+ from its version at LSN \d+ and \d+ redo record/,
  ]);
});

it('a write to one protection group sends one redo batch to each of its six segments and none to others', async () => {
  const { api } = await renderPage({ run: 'quiet' });
  await inspect(/^Writer,/);
  // The keyboard shortcut would also play the run until the write commits.
  await intervene({ op: 'write', count: 1 });
  await click('tab', 'Network');
  const redoRows = () => textsOf(getAll('row', /^redo (?!stream)/, get('tabpanel', 'Network')));
  for (let step = 0; step < 30 && redoRows().length === 0; step++) await press('.');
  const rows = redoRows();
  expect(rows).toHaveLength(6);

  const { flights, groups, hosts } = readView();
  const batches = flights.filter(({ kind }) => kind === 'redo');
  const { group } = batches[0]!;
  const segmentHosts = groups.find(({ id }) => id === group)!.segments.map(({ host }) => host);
  expect(batches.map(({ toHost }) => toHost).toSorted()).toEqual(segmentHosts.toSorted());
  expect(hosts.length).toBeGreaterThan(6);
  for (const host of segmentHosts)
    expect(rows).toContainEqual(expect.stringContaining(`→ ${host}`));

  await press('}');
  expect(readCommitCount()).toBe(1);
  expect(api.events({ type: 'WRITE' }).filter(({ to }) => !to.startsWith(`${group}/`))).toEqual([]);
});
