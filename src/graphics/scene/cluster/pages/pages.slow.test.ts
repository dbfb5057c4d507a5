import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { deriveOpenedPage } from '../../../../analysis/cluster/inside/opened-page.ts';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { ADVANCED_MARKS } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import {
  materializePage,
  pageRecordsBetween,
} from '../../../../sim/aurora/storage/rebuild-page.ts';
import { getSegment } from '../../../../sim/aurora/view/view-actors.ts';
import { bottom, center, contains, overlaps } from '../../drawing/geometry.ts';
import { hitTargetAt } from '../../drawing/picture.ts';
import { canvasInWindow } from '../../lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { boundsOf } from '../subject/bounds.ts';
import { clusterViewportIn } from '../viewport.ts';

const PAGE = 24;
const OPENED = { id: 'B1', page: PAGE };

const modelOf = (run: RunSource) => deriveClusterModel(run.source(), { hide: ADVANCED_MARKS });
const nodeB1 = ({ zones }: ClusterModel) => zones[1]!.nodes[0]!;
const firstRead = () => new RunSource(createHomeRun()).to(256_000).until('page-base');

const { scenario, ...home } = createHomeRun();
const { config } = scenario;
const busy = { ...config, workload: { ...config.workload, perSecond: 100 } };
const longLog = new RunSource({ ...home, scenario: { ...scenario, config: busy } })
  .to(600_000)
  .until('page-admitted')
  .source();

/** Coalescing keeps chains short, so this read starts from the page's first version instead. */
function readOf(count: number, appliedCount: number): ClusterModel {
  const real = longLog.inspect((world) => getSegment(world, '0/c').context);
  const index = PAGE - real.firstPage;
  const lsns = pageRecordsBetween(real, index, 0, real.scl).map(({ lsn }) => lsn);
  const pages = real.pages.map((page) => ({ ...page, versions: page.versions.slice(0, 1) }));
  const pageCache = [materializePage(real, index, lsns[appliedCount - 1]!)!];
  const segment = { ...real, pages, pageCache, scl: lsns[count - 1]! };
  const read = { ...longLog.page!, readPoint: segment.scl };
  const page = deriveOpenedPage(longLog, segment, OPENED, { read, row: null }, []);
  const model = deriveClusterModel(longLog, { hide: ADVANCED_MARKS, opened: OPENED });
  const interior = model.opened?.interior;
  if (interior?.kind !== 'node') throw new Error('B1 is not open');
  return { ...model, opened: { id: 'B1', interior: { ...interior, page } } };
}

describe.each([
  [1_920, 911],
  [1_536, 695],
  [393, 659],
])('in a window of %i × %i', (width, height) => {
  function draw(model: ClusterModel, shownUs = 0, reducedMotion = false) {
    const viewport = clusterViewportIn(canvasInWindow(width, height));
    const display = { theme: 'light', shownUs, rateUs: 500, reducedMotion } as const;
    const picture = createClusterRenderer(estimateTextWidth)(model, viewport, display);
    const texts = sceneItems(picture.scene).filter((item) => item.kind === 'text');
    const find = (name: string) => texts.find(({ id }) => id.startsWith(`B1.${name}`));
    return { ...picture, texts, find };
  }

  it('a copy takes each record within its row, and the page on disk stays old', () => {
    const run = firstRead();
    for (const word of ['$12', '$15', '$19', '$24', '$30']) {
      const { find, texts, boxes, scene } = draw(modelOf(run));
      expect(find('copy-value')?.text).toContain(word);
      expect(find('page-value')?.text).toContain('$12');
      expect(findIllegibleTexts(scene)).toEqual([]);
      for (const text of texts.filter(({ of }) => of === 'B1').map(textBounds)) {
        expect(text.y).toBeGreaterThan(boxes['B1']!.y);
        expect(bottom(text)).toBeLessThan(bottom(boxes['B1']!));
      }
      run.until('record-applied');
    }
  });

  it('a click on the copy kills its node', () => {
    const { find, hitTargets } = draw(modelOf(firstRead().until('record-applied')));
    const hit = hitTargets.filter((target) => contains(target, find('copy-value')!));
    expect(hit.map(({ name }) => name)).toEqual(['Kill B1']);
  });

  it('a click in an opened page selects a listed record, and otherwise kills the node', () => {
    const { texts, hitTargets } = draw(readOf(5, 5));
    const nameAt = (start: string) => {
      const { x, y } = center(textBounds(texts.find(({ text }) => text.startsWith(start))!));
      return hitTargetAt({ hitTargets }, x, y)?.name;
    };
    expect(nameAt('5: ')).toMatch(/^Show redo record \d+$/);
    expect(nameAt('#1910')).toBe('Kill B1');
  });

  it('a copy only moves right, by the time that has passed, unless motion is reduced', () => {
    const run = firstRead();
    const xs: number[] = [];
    for (; run.source().view.rebuilds.length > 0; run.after(1))
      xs.push(Math.round(draw(modelOf(run), run.source().view.timeUs).find('copy-value')!.x));
    expect(xs).toEqual(xs.toSorted((a, b) => a - b));
    expect(new Set(xs).size).toBeGreaterThan(2);
    const paused = firstRead().until('record-applied', 'record-applied', 'record-applied');
    const { timeUs } = paused.source().view;
    const xAfter = (us: number) => draw(modelOf(paused), timeUs + us, true).find('copy-value')?.x;
    expect(xAfter(1)).toBe(xAfter(0));
  });

  it('the old page, its redo and the finished copy stand in that order', () => {
    const { find } = draw(modelOf(firstRead().until('page-answered')));
    const built = find('built-value') ?? find('copy-value');
    expect(built?.text).toContain('$32');
    const xs = [find('page-value'), find('record-'), built].map((text) => text!.x);
    expect(xs).toEqual(xs.toSorted((a, b) => a - b));
  });

  it('the next read starts from the copy in memory', () => {
    const { find } = draw(modelOf(firstRead().until('page-base')));
    expect(find('copy-value')?.text).toContain('$32');
    if (width > 393) expect(find('copy-tag')?.text).toBe('in memory');
  });

  it('a write passes below the page, and touches neither it nor the log', () => {
    const run = new RunSource(createHomeRun()).to(209_796);
    const xs: number[] = [];
    for (; nodeB1(modelOf(run)).logWrite; run.after(5)) {
      const items = sceneItems(draw(modelOf(run), run.source().view.timeUs).scene);
      const boxOf = (id: RegExp) => items.filter((item) => id.test(item.id)).map(boundsOf);
      const [moving] = boxOf(/^B1\.record-\d+-moving$/);
      expect(boxOf(/^B1\.(page|record-older)$/).filter((box) => overlaps(box, moving!))).toEqual(
        [],
      );
      xs.push(moving!.x);
    }
    expect(xs.at(-1)! - xs[0]!).toBeGreaterThan(100);
  });

  it('the page absorbs its records oldest first, and then no older value follows it', () => {
    const run = new RunSource(createHomeRun()).to(487_000);
    while (!nodeB1(modelOf(run)).merge) run.step();
    const prices = new Set<number>();
    for (
      const { toUs } = nodeB1(modelOf(run)).merge!.span;
      run.source().view.timeUs <= toUs;
      run.after(4)
    ) {
      const { texts } = draw(modelOf(run), run.source().view.timeUs);
      const row = texts
        .filter(({ id }) => /^B1\.(page|record-\d+)-value/.test(id))
        .toSorted((a, b) => a.x - b.x)
        .map(({ text }) => Number(text.replace(/\D/g, '')));
      expect(row).toEqual([...new Set(row)].toSorted((a, b) => a - b));
      prices.add(row[0]!);
    }
    expect(prices.size).toBeGreaterThan(2);
    const { find } = draw(modelOf(run.after(10_000)));
    expect(find('page-value')?.text).toContain('$55');
    expect(find('record')).toBeUndefined();
  });

  it.each([
    [1, 1],
    [5, 5],
    [30, 2],
    [30, 17],
    [30, 30],
  ])('an opened page is legible with %i records, %i applied', (count, applied) => {
    const { scene } = draw(readOf(count, applied));
    expect(findIllegibleTexts(scene)).toEqual([]);
    const shown = count === 1 ? '→' : `${applied} of ${count} applied.*\\|${applied}: `;
    expect(sceneTexts(scene).join('|')).toMatch(new RegExp(shown));
  });
});
