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
import { bottom, center, contains } from '../../drawing/geometry.ts';
import { hitTargetAt } from '../../drawing/picture.ts';
import { canvasInWindow } from '../../lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';

const PAGE = 24;
const OPENED = { id: 'B1', page: PAGE };

const modelOf = (run: RunSource) => deriveClusterModel(run.source(), { hide: ADVANCED_MARKS });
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
    expect(nameAt('on disk')).toBe('Kill B1');
  });

  it('a paused record stands where its time puts it, unless motion is reduced', () => {
    const run = firstRead().until('record-applied');
    const xAfter = (us: number, reducedMotion = false) =>
      draw(modelOf(run), run.source().view.timeUs + us, reducedMotion).find('applied-moving')?.x;
    expect(xAfter(4)).toBeLessThan(xAfter(1)!);
    expect(xAfter(4, true)).toBeUndefined();
  });

  it('a copy from the node’s cache starts with the cached word, and says so', () => {
    const { find, texts } = draw(modelOf(firstRead().until('page-base')));
    expect(find('copy-value')?.text).toContain('$32');
    expect(texts.filter(({ of, text }) => of === 'B1' && text.includes('cache'))).not.toEqual([]);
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
