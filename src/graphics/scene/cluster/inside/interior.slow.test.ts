import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import type { ClusterOptions, ClusterSource } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { stepRangeOf } from '../../../../lessons/chapters/model/step-range.ts';
import { STORAGE_NODE_CHAPTER } from '../../../../lessons/chapters/s04-inside-a-storage-node.ts';
import { readOneOrder, updateOrder } from '../../../../lessons/chapters/setup/lesson-acts.ts';
import { MANY_ROWS_RUN } from '../../../../scenario/links/many-rows-run.testkit.ts';
import { actAt } from '../../../../sim/aurora/integration/test-cluster.testkit.ts';
import type { Rect, TextItem } from '../../drawing/display-list.ts';
import { contains, encloses, insetRect, rect } from '../../drawing/geometry.ts';
import { Pen } from '../../drawing/pen.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts } from '../../texts.testkit.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import type { InteriorFrame } from './frame.ts';
import { layoutInterior } from './interior.ts';
import { startRun } from './moments.testkit.ts';

const BODY_SIZES = [
  [640, 290],
  [560, 170],
  [350, 230],
  [380, 110],
] as const;
const colors = sceneColors('light');
const B1 = { opened: { id: 'B1' } };
const PHONE = BODY_SIZES[2];
const manyRows = () => new RunSource(MANY_ROWS_RUN);
const READ = { ...B1, follows: 'read' } as const;

function frameOf(
  [w, h]: readonly [number, number],
  columns: number,
  isWriter: boolean,
): InteriorFrame {
  const pitch = (w - 300) / 11;
  return {
    box: rect(0, 0, w + 16, h + 44),
    body: rect(8, 36, w, h),
    header: rect(110, 0, w - 140, 36),
    columnXs: Array.from({ length: columns }, (_, k) => w - 180 - (columns - 1 - k) * pitch),
    countBox: isWriter ? rect(w - 100, 36, 108, 104) : null,
    isNarrow: w < 400,
  };
}

function draw(
  source: ClusterSource,
  options: ClusterOptions,
  size: readonly [number, number] = BODY_SIZES[0],
) {
  const model = deriveClusterModel(source, options);
  const frame = frameOf(size, model.log.columns.length, options.opened?.id === 'W');
  const drawing = layoutInterior(model, frame);
  const pen = new Pen(colors, estimateTextWidth);
  drawing.draw(pen);
  const { items } = pen;
  const textItems = items.filter((item): item is TextItem => item.kind === 'text');
  const litSteps = items.flatMap((item) =>
    item.kind === 'circle' && item.fill !== colors.card
      ? Number(item.id.slice('step-'.length))
      : [],
  );
  const rowsOf = (sheet: string) =>
    textItems.filter(({ id }) => id.startsWith(`${sheet}-`)).map(({ text }) => text);
  return {
    ...drawing,
    frame,
    items,
    textItems,
    texts: textItems.map(({ text }) => text),
    litSteps,
    rowsOf,
  };
}

function expectLegible(source: ClusterSource, options: ClusterOptions): void {
  for (const size of BODY_SIZES) {
    const { frame, items, textItems, targets } = draw(source, options, size);
    const { w: width, h: height } = frame.box;
    const scene = { width, height, background: '', ground: [], actors: items, front: [] };
    expect(findIllegibleTexts(scene), `${JSON.stringify(options)} at ${size}`).toEqual([]);
    expect(textItems.filter((item) => item.size < 12)).toEqual([]);
    expect(new Set(items.map(({ id }) => id)).size).toBe(items.length);
    const isOutside = (box: Rect) => !encloses(frame.box, box);
    expect(targets.filter((target) => target.id !== 'close-page' && isOutside(target))).toEqual([]);
  }
}

const STEP_NAMES = [
  /^queue$/,
  /^write/,
  /^sort/,
  /^gossip/,
  /^coalesce$/,
  /^back/,
  /^collect/,
  /^scrub/,
];
const STEP_NOTES = [
  ['received', [1]],
  ['persisted', [2, 3]],
  ['gossip-filled', [4]],
  ['coalesced', [5]],
  ['staged', [6]],
  ['collected', [7]],
  ['scrubbed', [8]],
  ['block-repaired', [8]],
] as const;

describe('an opened storage node', () => {
  it.each(STEP_NOTES)('names only its current step when the segment has %s', (type, steps) => {
    // One segment's backup serves its whole group, so any node may be the one to take that step.
    const run = startRun();
    const source = type === 'staged' ? run.until(type, type) : run.until(type);
    const { segment } = run.cluster.notesOf(type).at(-1) ?? {};
    const id = source.group.segments.find((each) => each.id === segment)?.host ?? '';
    const options = { opened: { id } };
    for (const size of BODY_SIZES) expect(draw(source, options, size).litSteps).toEqual(steps);
    for (const size of BODY_SIZES) {
      const { texts } = draw(source, options, size);
      const named = STEP_NAMES.flatMap((name, k) =>
        texts.some((text) => name.test(text)) ? k + 1 : [],
      );
      expect(named, `${size}`).toEqual(steps);
      expect(texts.filter((text) => /^\d$/.test(text))).toEqual([]);
    }
    expect(draw(source, options).description).toContain(`Step ${steps.join(' and ')} of 8`);
    expectLegible(source, options);
  });

  it('labels only the step that a lesson names', () => {
    const source = startRun().until('received');
    expect(draw(source, B1).texts).toContain('queue');
    const { texts } = draw(source, { opened: { id: 'B1', step: 5 } });
    expect(texts).toEqual(expect.arrayContaining(['5', 'coalesce']));
    expect(texts.filter((text) => text === 'queue' || text === 'scrub')).toEqual([]);
  });

  it.each(STORAGE_NODE_CHAPTER.steps.map(({ id }, k) => [id, k] as const))(
    'lights a step that the chapter labels, at the end of its step "%s"',
    (_, k) => {
      const picture = STORAGE_NODE_CHAPTER.steps[k]?.picture;
      const opened = typeof picture === 'object' && picture.opened;
      const end = stepRangeOf(STORAGE_NODE_CHAPTER, k)?.end;
      if (!opened || !end) throw new Error('the step opens no node');
      const source = new RunSource(end.run).to(end.at.timeUs).source(1);
      expect(draw(source, { opened }).litSteps).toContain(opened.lastStep ?? opened.step);
    },
  );

  it('holds records in memory until they are on disk', () => {
    const run = startRun();
    const ids = (source: ClusterSource) =>
      draw(source, B1)
        .items.map(({ id }) => id)
        .join();
    expect(ids(run.until('received'))).toMatch(/queued-/);
    expect(ids(run.now())).not.toMatch(/record-|lane-\d+-\d/);
    expect(ids(run.until('persisted'))).toMatch(/record-.*lane-\d+-\d/);
  });

  it('adds a version when it coalesces, and drops the old one when it collects', () => {
    const run = startRun();
    const source = run.until('coalesced');
    const page = run.cluster.notesOf('coalesced').at(-1)?.page;
    expect(draw(source, B1).description).toContain(`Page ${page} has 2 versions and 0 records`);
    expect(draw(run.until('collected'), B1).description).not.toContain('2 versions');
  });

  it('keeps its disk when it is killed, and nothing when it is destroyed', () => {
    const run = startRun([
      actAt(18, { op: 'crash', target: 'B1' }),
      actAt(19, { op: 'lose', target: 'B1' }),
    ]);
    run.cluster.runTo(17);
    expect(draw(run.now(), B1).targets.map(({ name }) => name)).toContain(
      'Open page 25 in the page cache',
    );
    run.cluster.runTo(18);
    const killed = draw(run.now(), B1);
    expect(killed.description).toMatch(/memory is lost.*Page 25 has 1 version and 3 records/);
    expect(killed.targets.map(({ name }) => name).join()).not.toContain('cache');
    expectLegible(run.now(), B1);
    run.cluster.runTo(19);
    expect(draw(run.now(), B1).texts).toContain('the disk was destroyed');
    expect(draw(run.now(), { opened: { id: 'B1', page: 25 } }).targets).toEqual([]);
  });

  it('stops showing a write as its latest step once a newer one is on its way', () => {
    expect(draw(manyRows().to(8_000).source(), B1).litSteps).toEqual([2, 3]);
    const { litSteps, texts, description } = draw(manyRows().to(9_114).source(), B1);
    expect(litSteps).toEqual([]);
    expect(`${texts} ${description}`).not.toContain('wrote');
  });

  it('counts the records of all its segments, and those in view', () => {
    const { texts } = draw(RunSource.fromStart('busy').to(1_841).source(), B1);
    expect(texts).toContain('protection groups 0, 2: the latest 5 of 6 records');
    const later = draw(manyRows().to(14_000).source(), B1);
    const count = later.items.filter(({ id }) => /^record-|^logged-row$/.test(id)).length;
    expect(later.texts).toContain(`redo log: the latest ${count} of 15 records`);
  });

  it('shows that it still has the records that have left the view while it is down', () => {
    const run = manyRows().to(14_000).kill('B1');
    for (const [timeUs, label] of [
      [17_000, /^\d+ earlier/],
      [60_000, /^15 earlier/],
    ] as const)
      for (const [opened, count] of [
        [{ id: 'B1' }, label],
        [{ id: 'B1', page: 24 }, /redo log: 2 records$/],
      ] as const) {
        const source = run.to(timeUs).source();
        for (const size of BODY_SIZES)
          expect(draw(source, { opened }, size).texts).toContainEqual(expect.stringMatching(count));
        expectLegible(source, { opened });
      }
  });

  it('covers the routes and trails of the messages that pass it on a phone', () => {
    const run = manyRows().to(9_050).kill('W');
    const viewport = { widthPx: 390, heightPx: 540, area: rect(6, 2, 378, 536) };
    const display = {
      theme: 'light',
      rateUs: 500,
      isPlaying: false,
      reducedMotion: false,
    } as const;
    const points = [9_100, 9_200, 9_300, 9_400, 9_500].flatMap((shownUs) => {
      const model = deriveClusterModel(run.to(shownUs).source(), B1);
      const render = createClusterRenderer(estimateTextWidth);
      const { scene, boxes } = render(model, viewport, { ...display, shownUs });
      const card = insetRect(boxes['B1'] ?? viewport.area, 2);
      return scene.front
        .flatMap((item) => ('points' in item ? item.points : []))
        .flatMap((x, k, all) => (k % 2 ? [] : contains(card, { x, y: all[k + 1] ?? 0 })));
    });
    expect(new Set(points)).toEqual(new Set([false]));
  });

  it('shows no pages for a tail segment', () => {
    const run = startRun([], { quorumModel: 'full-tail' });
    run.cluster.runTo(12);
    const id = run.now().group.segments.find(({ kind }) => kind === 'tail')?.host ?? '';
    const { targets, description } = draw(run.now(), { opened: { id, page: 25 } });
    expect(targets).toEqual([]);
    expect(description).toContain('9 redo records, and no pages');
  });
});

describe('an opened page', () => {
  it('changes the engine’s rows record by record', () => {
    const run = startRun();
    run.cluster.runTo(14);
    const before = draw(run.until('page-requested'), READ);
    expect(before.texts).toContain('not loaded');
    for (const count of [1, 2, 3]) {
      const source = run.until('record-applied');
      const { rowsOf, targets } = draw(source, READ);
      const note = run.cluster.notesOf('record-applied').at(-1);
      expect(rowsOf('built')).toEqual(note?.after.map(({ values }) => `#${values.join(' ')}`));
      expect(rowsOf('stored')).toEqual(before.rowsOf('stored'));
      expect(targets).toHaveLength(count);
      expect(targets.at(-1)?.lsn).toBe(note?.lsn);
      expectLegible(source, READ);
    }
    const after = draw(run.now(), READ);
    expect(after.texts.filter((text) => text.includes('→'))).toHaveLength(3);
    expect(after.targets[0]?.name).toBe('Show which redo record wrote row 1960');
  });

  it('labels each change to one row with its LSN', () => {
    const source = manyRows().to(13_690).until('record-applied', 'record-applied').source();
    for (const size of [BODY_SIZES[0], PHONE])
      expect(draw(source, READ, size).texts).toEqual(
        expect.arrayContaining(['1008: book → chair', '1014: chair → clock']),
      );
    expectLegible(source, READ);
  });

  it('opens from its lane, and closes again', () => {
    const source = startRun().until('coalesced');
    const opens = draw(source, B1).targets.at(-1)?.opens ?? null;
    expect(opens).toEqual({ id: 'B1', page: expect.any(Number) });
    expect(draw(source, { opened: opens }).targets[0]?.opens).toEqual({ id: 'B1' });
  });

  it('is legible for every kind of page', () => {
    const run = startRun();
    run.cluster.runTo(260);
    const source = run.now();
    for (let page = 0; page <= source.group.lastPage; page++)
      for (const id of ['B1', 'W']) expectLegible(source, { opened: { id, page } });
  });
});

describe('an opened instance', () => {
  const [W, R1] = [{ opened: { id: 'W' } }, { opened: { id: 'R1' } }];

  it('shows the writer’s changed row and the records that it produced', () => {
    const run = startRun();
    run.cluster.runUntil(() => run.cluster.notesOf('commit-queued').length > 0);
    const { rowsOf, description } = draw(run.now(), W);
    expect(rowsOf('page')).toContain('#1960 lamp');
    expect(description).toContain('1001, undo, pending; 1002, row, pending; 1003, commit, pending');
    expectLegible(run.now(), W);
    run.cluster.runTo(4);
    expect(draw(run.now(), W).description).toContain('1003, commit, durable');
  });

  it('shows that a replica skips the redo of a page that it has not cached', () => {
    const run = startRun();
    expect(draw(run.until('stream-received', 'R1'), R1).description).toContain(
      '1002, row, waiting',
    );
    run.cluster.runTo(4);
    expect(draw(run.now(), R1).description).toContain('1002, row, skipped');
    expectLegible(run.now(), R1);
  });

  it('shows an eviction, and an empty cache after a crash', () => {
    const run = startRun([actAt(400, { op: 'crash', target: 'W' })]);
    const source = run.until('evicted', 'W');
    const page = run.cluster.notesOf('evicted').at(-1)?.page;
    expect(draw(source, W).texts).toContain(`evicted page ${page}: no write needed`);
    expectLegible(source, W);
    run.cluster.runTo(400);
    expect(draw(run.now(), W).texts).toContain('everything here was lost');
    expect(draw(run.now(), W).targets).toEqual([]);
  });
});

describe('the followed row', () => {
  const WRITE = { ...B1, follows: 'write' } as const;
  const PLAYING = { theme: 'light', rateUs: 500, isPlaying: true, reducedMotion: false } as const;

  /** Writes a word to order 1900, which is a book, and keeps following that write. */
  function writeWord(word: string) {
    const { scenario, ...rest } = MANY_ROWS_RUN;
    const workload = { ...scenario.config.workload, on: false };
    const config = { ...scenario.config, workload, backupEveryUs: 200_000 };
    const run = new RunSource({ ...rest, scenario: { ...scenario, config } });
    const { write } = run.to(1_000).act(updateOrder(1900, word)).until('received').source();
    return { run, now: () => ({ ...run.source(), write }) };
  }

  function expectWords(source: ClusterSource, options: ClusterOptions, words: object): void {
    for (const size of BODY_SIZES) {
      const drawn = draw(source, options, size).textItems.flatMap(({ id, text }) =>
        id.endsWith('-row-value')
          ? [[id.replace('-row-value', ''), text.replace(/[“”]/g, '')]]
          : [],
      );
      expect(Object.fromEntries(drawn), `${size}`).toEqual(words);
    }
    expectLegible(source, options);
  }

  it('goes from the queue to the log, the page cache and the disk, and then leaves the log', () => {
    const { run, now } = writeWord('hello');
    const A1 = { ...WRITE, opened: { id: 'A1' } };
    expectWords(now(), A1, { queued: 'hello', stored: 'book', cached: 'book' });
    expectWords(now(), WRITE, { stored: 'book' });
    run.after(4_000).act(readOneOrder(1900, 'R1')).after(4_000);
    expectWords(now(), WRITE, { logged: 'hello', stored: 'book', cached: 'hello' });
    expect(draw(now(), WRITE).description).toContain(
      'Row 1900 is “hello” in the log, “book” in page 24 on disk, “hello” in the page cache.',
    );
    expectWords(now(), { ...WRITE, hide: ['values'] }, {});
    const C1 = { ...WRITE, opened: { id: 'C1' } };
    for (let k = 0; k < 18; k++) run.act(updateOrder(1920, `rug ${k}`)).after(4_000);
    expectWords(now(), C1, { logged: 'hello', stored: 'hello' });
    run.after(500_000).act(updateOrder(1920, 'mug')).after(2_000_000);
    expectWords(now(), C1, { stored: 'hello' });
    expect(draw(now(), C1).description).toContain('Its redo record has been cleaned up.');
  });

  it('is lost from the queue of a node that is killed', () => {
    const { run, now } = writeWord('hello');
    run.kill('A1');
    expectWords(now(), { ...WRITE, opened: { id: 'A1' } }, { stored: 'book' });
  });

  it('moves from the disk and from the log into the page that is reconstructed', () => {
    const { run } = writeWord('hello');
    const positions = (text: string) => {
      const source = run.source();
      const { drawMotion } = draw(source, READ);
      return [1, 1_000].map((afterUs) => {
        const pen = new Pen(colors, estimateTextWidth);
        drawMotion(pen, { ...PLAYING, shownUs: source.view.timeUs + afterUs });
        const item = pen.items.find(
          (each): each is TextItem => 'text' in each && each.text === text,
        );
        return item && (item.x > BODY_SIZES[0][0] - 180 ? 'memory' : 'disk');
      });
    };
    run.after(4_000).act(readOneOrder(1900, 'R1'));
    while (run.source().view.rebuilds.length === 0) run.step();
    run.after(1);
    expect(positions('#1900 book')).toEqual(['disk', 'memory']);
    run.until('page-base');
    expect(positions('“hello”')).toEqual(['disk', 'memory']);
    const source = run.until('page-answered').source();
    for (const size of BODY_SIZES)
      expect(draw(source, READ, size).texts).toEqual(
        expect.arrayContaining([
          '#1900 book',
          expect.stringMatching(/^“?hello/),
          '#1900 hello',
          '← sent to R1',
        ]),
      );
  });

  it.each(['WWWWWWWWWWWWWWWW', '你好世界你好世界你好', 'שלום עולם', '🎉🎉🎉🎉🎉🎉🎉🎉'])(
    'stays legible as %s',
    (word) => {
      const source = writeWord(word).run.after(4_000).source();
      for (const opened of [{ id: 'B1' }, { id: 'B1', page: 24 }, { id: 'W' }, { id: 'R1' }]) {
        expectLegible(source, { opened });
        const { texts, description } = draw(source, { opened }, PHONE);
        expect(texts.join()).toContain(word.slice(0, 2));
        expect(description).toContain(word);
      }
    },
  );

  it('is not replaced by another page in an instance that has not cached it', () => {
    const source = writeWord('hello').run.after(4_000).source();
    const { texts, targets } = draw(source, { opened: { id: 'R1', page: 24 } });
    expect(texts).toEqual(expect.arrayContaining(['page 24', 'not cached', '“hello”', 'skipped']));
    expect(targets[0]?.opens).toEqual({ id: 'R1' });
  });
});
