import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { ADVANCED_MARKS, type ClusterOptions } from '../../../../analysis/cluster/options.ts';
import type { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { openGroup } from '../../../../analysis/cluster/tiles/has-tiles.ts';
import {
  setItem,
  startedRun,
  typedAct,
  wordActs,
} from '../../../../analysis/cluster/word/word.testkit.ts';
import { addInstanceAct } from '../../../../scenario/acts/click-action.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import { millis, seconds } from '../../../../sim/engine/time.ts';
import type { DisplayItem } from '../../drawing/display-list.ts';
import { center, insetRect, overlaps } from '../../drawing/geometry.ts';
import type { PictureSize } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { boundsOf } from '../subject/bounds.ts';
import { clusterViewportIn } from '../viewport.ts';

const LAPTOP = { widthPx: 1_176, heightPx: 570 };
const PHONE = { widthPx: 393, heightPx: 380 };
/** From a lecture hall down to the smallest embed. */
const SIZES = [
  { widthPx: 1_500, heightPx: 780 },
  LAPTOP,
  { widthPx: 1_016, heightPx: 560 },
  { widthPx: 920, heightPx: 470 },
  { widthPx: 800, heightPx: 330 },
  { widthPx: 1_100, heightPx: 260 },
  { widthPx: 640, heightPx: 420 },
  PHONE,
  { widthPx: 320, heightPx: 300 },
  { widthPx: 400, heightPx: 240 },
];
const PLAIN: ClusterOptions = { hide: [...ADVANCED_MARKS, 'services'] };
const SCREENS: readonly ClusterOptions[] = [
  PLAIN,
  { ...PLAIN, stopwatch: { fromUs: 0, since: 'since the crash' } },
  { show: ['services'] },
  { show: ['axis', 'services', 'vcl'] },
];

function draw(model: ClusterModel, size: PictureSize = LAPTOP) {
  const display = { theme: 'light', shownUs: 1e7, rateUs: 500, reducedMotion: true } as const;
  const render = createClusterRenderer(estimateTextWidth);
  const picture = render(model, clusterViewportIn(size), { ...display, hasMenus: true });
  const items = sceneItems(picture.scene);
  const find = (id: string) => items.find((item) => item.id === id);
  const text = (id: string) => (find(id) as { text?: string } | undefined)?.text;
  return { ...picture, items, find, text };
}

const modelOf = (run: RunSource, options = PLAIN) => deriveClusterModel(run.source(), options);
const written = (word = 'pear', run = startedRun()) =>
  run.act(...wordActs(word)).after(millis(400));
const isMark = ({ id }: DisplayItem): boolean => /^word\.(on-[A-C]\d+|key\.tag-sample)$/.test(id);

function tiledRun(): RunSource {
  const { scenario, ...run } = createHomeRun();
  const config = { ...scenario.config, hostsPerZone: 16, groups: 20 };
  return startedRun({ ...run, scenario: { ...scenario, config } });
}

describe("the marks of the reader's word", () => {
  it('show the word in each row, and name its row and the other', () => {
    const { text, items, description } = draw(modelOf(written()));
    expect(items.filter(({ id }) => /^word\.on-..-value$/.test(id))).toHaveLength(6);
    expect(
      ['on-A1-value', 'heading', 'own-row', 'other-row'].map((id) => text(`word.${id}`)),
    ).toEqual(['“pear”', 'your word', 'order #2000', 'another row: order #1900']);
    expect(description).toContain('A1, A2, B1, B2, C1, and C2 hold it.');
  });

  it.each([LAPTOP, PHONE])('differ by state in more than color at $widthPx px', (size) => {
    const pending = startedRun()
      .act(...wordActs('pear'))
      .until('mtr-closed', 'persisted');
    const killed = draw(modelOf(written().kill('A1')), size);
    const marks = [
      killed.find('word.on-A1'),
      killed.find('word.on-A2'),
      draw(modelOf(pending), size).items.find(isMark),
    ];
    const shapes = marks.map(
      (mark) => mark?.kind === 'rect' && `${mark.width} ${mark.dash} ${mark.r}`,
    );
    expect(shapes).not.toContain(false);
    expect(new Set(shapes).size).toBe(3);
  });

  it("are in the nodes' names, and explain themselves to the pointer", () => {
    const run = written().kill('A1').act({ op: 'lose', target: 'A2' });
    const { hitTargets, find, explainAt } = draw(modelOf(run));
    expect(
      ['A1', 'A2', 'B1'].map((id) => hitTargets.find((each) => each.id === id)?.detail),
    ).toEqual([
      'which holds your word “pear” out of reach',
      undefined,
      'which holds your word “pear”',
    ]);
    expect(explainAt?.(center(boundsOf(find('word.on-B1')!)))?.text).toContain('order #2000');
  });

  it('give way to the logs while steps follow the word', () => {
    const run = startedRun()
      .act(...wordActs('pear'))
      .until('commit-returned');
    const { items, text } = draw(modelOf(run, { follows: 'write' }));
    expect(text('W.page-value')).toBe('“pear”');
    expect(items.filter(({ of }) => of === 'word')).toEqual([]);
  });

  it('leave a sentence when the word is gone', () => {
    const run = written()
      .act(typedAct(setItem('plum')))
      .after(millis(50));
    const { items, text } = draw(modelOf(run));
    expect(items.filter(isMark)).toEqual([]);
    expect(text('word.key.tag-text')).toContain('Your “pear” is gone');
  });

  it('have a key on a phone, among tiles and in an opened group', () => {
    const run = written('pear', tiledRun());
    const opened = openGroup(modelOf(run).word!.group);
    const models = [modelOf(written()), modelOf(run), modelOf(run, { ...PLAIN, opened })];
    for (const { items, text } of models.map((model) => draw(model, PHONE))) {
      expect(items.filter(isMark)).toHaveLength(7);
      expect(text('word.key.tag-text')).toContain('holds your “pear”');
    }
  });

  it('stay off the rows of another group, even on a node that holds the word', () => {
    const run = written('pear', tiledRun());
    const { group, holders } = modelOf(run).word!;
    const other = run
      .source()
      .view.groups.find(
        ({ id, segments }) =>
          id !== group && segments.some(({ host }) => holders.some(({ node }) => node === host)),
      )!;
    const { items, text } = draw(modelOf(run, { ...PLAIN, opened: openGroup(other.id) }));
    expect(items.filter(isMark)).toEqual([]);
    expect(text('word.key.tag-text')).toBe(`Your “pear” is in group ${group}.`);
  });

  it.each(SIZES)(
    'move no machine, and keep the pages before the logs, at $widthPx × $heightPx',
    (size) => {
      const model = modelOf(written().kill('C1').after(millis(300)));
      const [before, after] = [draw({ ...model, word: undefined }, size), draw(model, size)];
      const isPlaced = ({ id }: DisplayItem) => /^\w+\.(plate|name)/.test(id);
      const place = (item?: DisplayItem) =>
        item && `${item.id} ${Object.values(boundsOf(item)).map(Math.round)}`;
      const kept = after.items.filter(isPlaced);
      const [page, record] = [/^A1\.page$/, /^A1\.record/].map((id) =>
        boundsOf(after.items.find((item) => id.test(item.id))!),
      );
      expect(Math.round(record!.x)).toBeGreaterThanOrEqual(page!.x + page!.w);
      expect(kept.length).toBeGreaterThan(12);
      expect(kept.map(place)).toEqual(kept.map(({ id }) => place(before.find(id))));
    },
  );
});

function findOverlaps(model: ClusterModel, size: PictureSize): readonly string[] {
  const { scene, items } = draw(model, size);
  const known = findIllegibleTexts(draw({ ...model, word: undefined }, size).scene);
  const covered = items.filter(isMark).flatMap((mark) =>
    items
      .filter(({ of, kind, role }) => of !== 'word' && (kind === 'text' || role === 'pip'))
      .filter((item) =>
        overlaps(
          insetRect(boundsOf(mark), 1.5),
          item.kind === 'text' ? textBounds(item) : boundsOf(item),
        ),
      )
      .map(({ id }) => `${mark.id} covers ${id}`),
  );
  return [...findIllegibleTexts(scene).filter((each) => !known.includes(each)), ...covered].map(
    (problem) => `${size.widthPx}×${size.heightPx}: ${problem}`,
  );
}

describe('no mark or key overlaps anything', () => {
  it.each(['pear', 'W'.repeat(20), '東京特許許可局長今日'])('with the word %s', (word) => {
    const run = written(word).kill('C1').act({ op: 'lose', target: 'A2' }).after(millis(300));
    const models = [...SCREENS, { opened: { id: 'B1' } }, { opened: { id: 'W' } }].map((options) =>
      modelOf(run, options),
    );
    expect(models.flatMap((model) => SIZES.flatMap((size) => findOverlaps(model, size)))).toEqual(
      [],
    );
  });

  it('with 15 replicas', () => {
    const added = range(14).map((k) => addInstanceAct((['A', 'B', 'C'] as const)[k % 3]!));
    const model = modelOf(
      written()
        .act(...added)
        .after(seconds(4)),
    );
    expect(SIZES.flatMap((size) => findOverlaps(model, size))).toEqual([]);
  });

  it('among tiles', () => {
    const run = written('pear', tiledRun());
    const models = [modelOf(run), modelOf(run, { opened: openGroup(modelOf(run).word!.group) })];
    expect(models.flatMap((model) => SIZES.flatMap((size) => findOverlaps(model, size)))).toEqual(
      [],
    );
  });
});
