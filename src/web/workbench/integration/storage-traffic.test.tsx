import { expect, it } from 'vitest';
import { renderPage } from '../../testing/render.testkit.tsx';
import {
  advanceMs,
  click,
  expectEventsListed,
  get,
  getAll,
  inspect,
  intervene,
  openChart,
  press,
  readCommitCount,
  readView,
  renderWarmedUpRun,
  seek,
  textsOf,
} from '../../testing/workbench.testkit.ts';
import { SidePanels } from '../layout/panels.tsx';

function readTableColumn(header: string): readonly string[] {
  const table = get('main').querySelector('table')!;
  const index = textsOf([...table.querySelectorAll('thead th')]).indexOf(header);
  return [...table.querySelectorAll('tbody tr')].map((row) => row.children[index]!.textContent);
}

async function measureMedianLatency(slowNode?: string): Promise<number> {
  await renderPage({ run: { id: 'one-group', config: { workload: { perSecond: 100 } } } });
  if (slowNode) await intervene({ op: 'slow', target: slowNode, on: true });
  await seek(1_500_000);
  await openChart('all');
  await press('Shift+T');
  const latencies = readTableColumn('Latency at the writer').map(Number);
  return latencies.toSorted((a, b) => a - b)[Math.floor(latencies.length / 2)]!;
}

it('a segment that is ten times slower acknowledges last and does not change the median commit latency', async () => {
  const before = await measureMedianLatency();
  const after = await measureMedianLatency('C1');
  expect(Math.abs(after - before) / before).toBeLessThan(0.15);
  const sixth = readTableColumn('Ack 6').filter((cell) => cell !== '–');
  expect(sixth.length).toBeGreaterThan(20);
  // C1 hosts the segment in slot e.
  expect(sixth.filter((cell) => cell.endsWith('e')).length / sixth.length).toBeGreaterThan(0.9);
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
