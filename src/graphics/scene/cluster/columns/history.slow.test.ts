import { describe, expect, it } from 'vitest';
import { ADVANCED_MARKS } from '../../../../analysis/cluster/options.ts';
import { deriveOutside } from '../../../../analysis/cluster/outside.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { deriveWorkbenchModel } from '../../../../analysis/cluster/workbench-model.ts';
import { rowChangeOf } from '../../../../analysis/requests/row/row-change.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../../scenario/home-run.ts';
import type { PictureSize } from '../../drawing/picture.ts';
import { canvasInWindow } from '../../lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems } from '../../texts.testkit.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { createRenderer } from '../painter.ts';
import { clusterViewportIn } from '../viewport.ts';

const [LAPTOP, PHONE] = [canvasInWindow(1_366, 641), canvasInWindow(393, 659)];

const home = () => new RunSource(createHomeRun()).to(HOME_START_POSITION.timeUs);
const manyRows = () => RunSource.preset('writes-and-reads').after(12_000);

/** Plays `count` writes until they have reached every node, and returns their values. */
const write = (run: RunSource, count: number) =>
  Array.from({ length: count }, () => {
    const { write } = run.until('commit-returned').after(2_000).source();
    return rowChangeOf(write!)?.after;
  });

function draw(run: RunSource, size: PictureSize = LAPTOP) {
  const source = run.source();
  const model = deriveOutside(source, { hide: ADVANCED_MARKS });
  const { scene, description } = createRenderer(estimateTextWidth, null)(
    model,
    clusterViewportIn(size),
    {
      theme: 'light',
      shownUs: source.view.timeUs,
      rateUs: 500,
      reducedMotion: false,
      isPlaying: true,
    },
  );
  const items = (id: RegExp) => sceneItems(scene).filter((item) => id.test(item.id));
  const texts = (id: RegExp) =>
    items(id).flatMap((item) => (item.kind === 'text' ? item.text.replace(/[“”]/g, '') : []));
  return { model, scene, description, items, texts };
}

describe.each([
  ['laptop', LAPTOP, 3],
  ['phone', PHONE, 2],
])('on a %s', (_, size, wordCount) => {
  it('a log shows the row’s last values, and counts the older ones', () => {
    const run = home();
    const values = write(run, 3);
    const { model, texts } = draw(run, size);
    const { commits } = run.source().view.counters;
    expect(texts(/^A1\.record-\d/)).toEqual(values.slice(-wordCount));
    expect(texts(/^A1\.record-older/)).toContain(`${commits - wordCount} more`);
    expect(model.log.columns).toHaveLength(commits);
  });

  it('a dead node keeps its last value, and counts the writes that it has missed', () => {
    const run = home();
    const last = write(run, 1);
    write(run.kill('B2'), 70);
    const { texts, description } = draw(run, size);
    expect(texts(/^B2\.record-\d/)).toEqual(last);
    expect(texts(/^B2\.missing/).join()).toContain('70');
    expect(description).toContain('B2 has missed 70 writes');
  });

  it.each([
    ['one row', home],
    ['many rows', manyRows],
  ])('a dead disk stands still in a run with %s', (_, open) => {
    const run = open().kill('A1');
    write(run, 2);
    const disk = () => draw(run, size).items(/^A1\.(record|page|missing-range)/);
    const first = disk();
    expect(first.length).toBeGreaterThan(3);
    for (let frame = 0; frame < 300; frame++) {
      for (let k = 0; k < 7; k++) run.step();
      expect(disk()).toEqual(first);
    }
  });

  it('a run with many rows names the page and the row', () => {
    const { model, texts } = draw(manyRows().until('commit-returned'), size);
    expect(texts(/^headings\.log/)[0]).toContain(`page ${model.row?.page}`);
    expect(`order ${texts(/^A1\.page-key/)}`).toBe(model.row?.name);
  });

  it('three spares that have taken over show their values', () => {
    const run = home().kill('B2', 'C1', 'C2').until('commit-returned');
    while (run.source().group.healthy < 6) run.after(1_000_000);
    const [value] = write(run.after(2_000_000), 1);
    const { scene, texts } = draw(run, size);
    expect(texts(/^(B2|C1|C2)\.state-of-disk/).sort()).toEqual(
      ['B3', 'C3', 'C4'].map((id) => `replaced by ${id}`),
    );
    expect(texts(/^C4\.record/)).toContain(value);
    expect(texts(/^C4\.page-value/)).toHaveLength(1);
    expect(findIllegibleTexts(scene)).toEqual([]);
  });
});

it('keeps the history with the tools, which show LSNs for an opened machine or many rows', () => {
  const run = home();
  write(run, 3);
  expect(deriveWorkbenchModel(run.source()).log).toEqual(draw(run).model.log);
  expect(deriveWorkbenchModel(run.source(), { opened: { id: 'A1' } }).log.hasAxis).toBe(true);
  expect(deriveWorkbenchModel(manyRows().source()).log.hasAxis).toBe(true);
});

it('shows no value that the node has discarded', () => {
  const run = home();
  write(run, 3);
  const workload = { ...createHomeRun().scenario.config.workload, on: false };
  const { texts } = draw(run.kill('B2').act({ op: 'workload', workload }).after(70_000_000));
  expect(texts(/^A1\.record-\d+-value/)).toEqual([]);
  expect(texts(/^B2\.record-\d+-value/)).toHaveLength(3);
});

it('gives each state of a machine its own edge, and no red to one that is starting', () => {
  const run = home()
    .kill('B2')
    .act(
      { op: 'slow', target: 'A1', on: true },
      { op: 'lose', target: 'C2' },
      { op: 'add-instance', az: 'C' },
    );
  const { items, texts } = draw(run.after(100_000));
  const edges = items(/^(A1|A2|B2|C2|R2)\.plate/).map(
    (item) => item.kind === 'rect' && `${item.width} ${item.dash}`,
  );
  expect(new Set(edges).size).toBe(5);
  expect(texts(/^(A1|R2)\.state/)).toEqual(['10× slower', 'starting']);
  expect(JSON.stringify(items(/R2\./))).not.toContain(sceneColors('light').failStroke);
});

it('keeps the tools’ details when the caption asks for the services', () => {
  expect(deriveWorkbenchModel(manyRows().source(), { show: ['services'] }).log.hasAxis).toBe(true);
});
