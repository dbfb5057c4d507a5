import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { ADVANCED_MARKS, type ClusterOptions } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun } from '../../../../scenario/home-run.ts';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { CLUSTER_ENDPOINT } from '../../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../../sim/database/statements/statement.ts';
import { hitTargetAt, type PictureSize } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, readCount, sceneItems } from '../../texts.testkit.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { boundsOf } from '../subject/bounds.ts';
import { clusterViewportIn } from '../viewport.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const ORDER = {
  table: { database: 'shop', table: 'orders' },
  where: [{ column: 'id', is: '=', value: 1900 }],
} as const;

const sql = (statement: Statement, endpoint: string): Act => ({
  op: 'sql',
  session: 101,
  endpoint,
  statements: [statement],
  text: '',
});
const update = (value: string) =>
  sql({ kind: 'update', ...ORDER, set: [{ column: 'item', value }] }, CLUSTER_ENDPOINT);
const SELECT = sql({ kind: 'select', ...ORDER, columns: ['item'], limit: null }, 'R1');

function write(word = 'hello'): RunSource {
  const run = createHomeRun();
  const workload = { ...run.scenario.config.workload, on: false };
  return new RunSource(run).act({ op: 'workload', workload }).after(5_000).act(update(word));
}

const notesOf = (run: RunSource) =>
  [...run.source().eventsNewestFirst()].reverse().flatMap(({ notes }) => notes);

function drawAt(size: PictureSize, run: RunSource, options: ClusterOptions = { follows: 'write' }) {
  const source = run.source();
  const model = deriveClusterModel(source, { show: ['head start'], ...options });
  const display = {
    theme: 'light',
    shownUs: source.view.timeUs,
    rateUs: 500,
    reducedMotion: false,
  } as const;
  const picture = createClusterRenderer(estimateTextWidth)(model, clusterViewportIn(size), display);
  const items = sceneItems(picture.scene);
  const texts = (id: RegExp) =>
    items.flatMap((item) =>
      item.kind === 'text' && id.test(item.id) ? item.text.replace(/^“(.*)”$/, '$1') : [],
    );
  return { picture, items, texts };
}
const [LOGS, DISKS] = [/^[ABC]\d\.record-\d+-value/, /^[ABC]\d\.page-value/];

describe.each([
  { widthPx: 1_440, heightPx: 620 },
  { widthPx: 1_280, heightPx: 470 },
  { widthPx: 390, heightPx: 520 },
  { widthPx: 390, heightPx: 380 },
])('the followed row at $widthPx × $heightPx', (size) => {
  const draw = (run: RunSource, options?: ClusterOptions) => drawAt(size, run, options);

  it('is in the writer’s page and on the wires before it is in a log', () => {
    const { texts } = draw(write().until('batch-sent'));
    expect(texts(/^clients\.request/).join(' ')).toMatch(/1900 to “hello”/);
    expect(texts(/^W\.page-value/)).toEqual(['hello']);
    expect(new Set(texts(/glyph-value/))).toEqual(new Set(['hello']));
    expect(texts(LOGS)).toEqual([]);
    expect(texts(DISKS)).toEqual(NODES.map(() => '$12'));
    expect(texts(/./).join()).not.toContain('undo');
  });

  it('draws the bytes of the batch to the scale of the page', () => {
    const run = write().until('batch-sent');
    const bytes = notesOf(run).find((note) => note.type === 'batch-sent')?.bytes;
    const { picture, items, texts } = draw(run, { follows: 'write', hide: ['count'] });
    const page = picture.layout.instances.get('W')?.value?.page;
    const square = items.find(({ id }) => id === 'W.bytes');
    if (!page || square?.kind !== 'rect') throw new Error('The sizes are not drawn.');
    expect((16_384 * square.w * square.h) / (page.w * page.h)).toBeCloseTo(bytes ?? 0);
    expect(texts(/^W\.activity/).join()).toContain(`${bytes} `);
  });

  it('counts the first four acks, and leaves every page on disk old', () => {
    const run = write().after(10_000);
    const { segments } = run.source().group;
    const hosts = notesOf(run).flatMap((note) =>
      note.type === 'acked' ? segments.find(({ id }) => id === note.segment)?.host : [],
    );
    const { texts, picture } = draw(run);
    const notes = hosts.flatMap((host) => texts(new RegExp(`^${host}\\.state`)));
    expect(notes.join()).toMatch(
      /^1st ack,2nd ack,3rd ack,4th ack(,ack not needed|,extra ack){2}$/,
    );
    expect(texts(/^seat:\.(count|needed|goal)/).join(' ')).toMatch(/4 acks,? needs 4$/);
    expect(texts(LOGS)).toEqual(NODES.map(() => 'hello'));
    expect(texts(DISKS)).toEqual(NODES.map(() => '$12'));
    expect(picture.description).toMatch(
      /nothing to update.*“hello” is in the log of A1.*on disk has “\$12” on A1/,
    );
  });

  it('is only in the logs of the nodes that received it, once the writer has crashed', () => {
    const { texts } = draw(write().kill('C1').after(10_000).kill('W').after(10));
    expect(texts(/^(W|R1)\.page-value|^C1\.record/)).toEqual([]);
    expect(texts(LOGS)).toHaveLength(5);
  });

  it.each([{}, { follows: 'read' }] as const)(
    'travels in a page to the client with %o',
    (options) => {
      const run = write().after(10_000).act(SELECT).until('page-answered');
      const [flight] = run.source().view.flights.filter(({ kind }) => kind === 'page');
      const onWire = draw(run.to(flight!.dueUs - 1), options);
      expect(onWire.texts(/glyph-value|^R1\.page-value|clients\.news/)).toEqual([
        'waiting',
        'hello',
      ]);
      const { texts, picture } = draw(run.after(3_000), options);
      expect(texts(/clients\.news/).join(' ')).toBe('read “hello”');
      expect(texts(/^R1\.page-value/)).toEqual(['hello']);
      expect(picture.description).toMatch(/R1 has “hello” in memory; read from B\d/);
      expect(texts(DISKS)).toEqual(NODES.map(() => '$12'));
    },
  );

  it('stays old in a replica’s cache until the record is durable', () => {
    const run = write().after(10_000).act(SELECT).after(5_000).act(update('again'));
    expect(draw(run.until('stream-received')).texts(/^(W|R1)\.page-value/)).toEqual([
      'again',
      'hello',
    ]);
    expect(draw(run.after(10_000)).texts(/^R1\.page-value/)).toEqual(['again']);
  });

  it('kills a machine by a click on its page', () => {
    const { picture } = draw(write().after(10_000));
    const { nodes, instances } = picture.layout;
    for (const id of [...NODES, 'W']) {
      const {
        x = 0,
        y = 0,
        w = 0,
        h = 0,
      } = nodes.get(id)?.valuePage ?? instances.get(id)?.value?.page ?? {};
      expect(hitTargetAt(picture, x + w / 2, y + h / 2)?.action?.act).toEqual({
        op: 'crash',
        target: id,
      });
    }
  });

  it.each(['WWWWWWWWWW', 'こんにちは世界の皆様', 'x'])(
    'keeps every label legible with %s',
    (word) => {
      const run = write(word);
      for (const note of ['batch-sent', 'persisted', 'commit-returned'] as const)
        expect(findIllegibleTexts(draw(run.until(note)).picture.scene)).toEqual([]);
    },
  );
});

/** A record starts this far before its column, to take in the tip of the one before. */
const TIP_PX = 2;
const LAPTOP = { widthPx: 1_167, heightPx: 636 };
const PLAIN = { follows: 'write', hide: ADVANCED_MARKS } as const;

it.each([1_440, 393])(
  'keeps a committed word beside one that waits, at a width of %i',
  (widthPx) => {
    const run = write('pineapple').until('commit-returned').after(5_000).kill('B2', 'C1', 'C2');
    const { texts } = drawAt(
      { widthPx, heightPx: 400 },
      run.act(update('lemon')).after(5_000),
      PLAIN,
    );
    expect(texts(/^A1\.record/)).toEqual([expect.stringMatching(/^pine/), 'lemon']);
    expect(texts(/^B2\.(record|missing)/)).toEqual([expect.stringMatching(/^pine/), 'missed']);
  },
);

describe.each([
  LAPTOP,
  { widthPx: 1_488, heightPx: 850 },
  { widthPx: 393, heightPx: 396 },
  { widthPx: 375, heightPx: 295 },
  { widthPx: 478, heightPx: 295 },
])('a step at $widthPx × $heightPx', (size) => {
  it('counts in one form, before and after the quorum', () => {
    const run = write().until('acked', 'acked');
    expect(readCount(drawAt(size, run, PLAIN).items)).toBe('2 acks, needs 4');
    expect(readCount(drawAt(size, run.after(5_000), PLAIN).items)).toBe('4 acks, needs 4');
  });

  it('shows a committed write as one record, smaller than the old page beside it', () => {
    const { texts, items, picture } = drawAt(size, write().after(5_000), PLAIN);
    expect(texts(/^W\.page-value/)).toEqual(['hello']);
    expect(texts(/^A1\.(record|page|old)/)).toEqual(['old', '$12', 'hello']);
    const [record, ...others] = items
      .filter((item) => item.kind === 'poly')
      .filter(({ of, fill }) => of === 'A1' && fill === sceneColors('light').ack)
      .map(boundsOf);
    const page = picture.layout.nodes.get('A1')!.valuePage!;
    expect(others).toEqual([]);
    expect((record!.w * record!.h) / picture.scale ** 2).toBeLessThan(0.6 * page.w * page.h);
  });

  it('moves no machine when marks are hidden', () => {
    const run = write().after(5_000);
    const hide = [...ADVANCED_MARKS, 'count', 'replica stream', 'elapsed time'] as const;
    const [all, few] = [{}, { hide }].map((options) => drawAt(size, run, options).picture.boxes);
    for (const id of ['W', 'R1', ...NODES]) expect(few?.[id], id).toEqual(all?.[id]);
  });
});

it('keeps the pages in the smallest embed if they are the subject', () => {
  const subject = { parts: ['pages', 'page:W'], label: 'still old' } as const;
  const { texts } = drawAt({ widthPx: 358, heightPx: 184 }, write().after(5_000), {
    ...PLAIN,
    subject,
  });
  expect(texts(/page-value/)).toEqual(['hello', ...NODES.map(() => '$12')]);
});

it.each([null, { id: 'W' }, { id: 'R1' }, { id: 'A1' }, { id: 'B1', page: 24 }])(
  'has amber only until the write is durable, with %o opened',
  (opened) => {
    const { redo, redoStroke, redoText } = sceneColors('light');
    const amber = (run: RunSource) =>
      drawAt(LAPTOP, run, { opened }).items.filter((item) =>
        Object.values(item).some((color) => [redo, redoStroke, redoText].includes(color)),
      );
    const run = write().until('persisted');
    expect(amber(run)).not.toEqual([]);
    // The replica learns of it one message later than the writer.
    const replica = opened?.id === 'R1' ? 'inside' : 'R1';
    expect(amber(run.until('commit-returned')).filter(({ of }) => of !== replica)).toEqual([]);
    expect(amber(run.until('read-view'))).toEqual([]);
    expect(amber(run.after(5_000).act(SELECT).until('page-answered'))).toEqual([]);
    expect(amber(run.after(3_000))).toEqual([]);
  },
);

it('names the parts of a write only in an opened node', () => {
  const { texts } = drawAt(LAPTOP, write().until('commit-returned'), { opened: { id: 'A1' } });
  expect(texts(/^inside/)).toContain('undo + row + commit');
});

it('calls nothing durable under a write that has no ack', () => {
  const { items } = drawAt(LAPTOP, write().until('persisted'));
  const label = boundsOf(items.find(({ id }) => id === 'marker:vdl.tag')!);
  const pending = items
    .filter((item) => item.kind === 'poly')
    .filter(({ id, fill }) => /record-\d+$/.test(id) && fill === sceneColors('light').redo)
    .map(boundsOf);
  expect(pending).toHaveLength(3);
  for (const { x } of pending) expect(x + TIP_PX).toBeGreaterThan(label.x + label.w);
});

it('times a write in milliseconds, and a failover from the crash', () => {
  const run = write().until('commit-returned');
  const elapsed = (options: ClusterOptions) =>
    drawAt(LAPTOP, run, options)
      .texts(/^elapsed/)
      .join(' ');
  expect(elapsed(PLAIN)).toMatch(/^\d\.\d ms since the UPDATE \(simulated\)$/);
  expect(elapsed({})).toBe('');
  run.after(1_000).kill('W').after(1_500_000);
  expect(elapsed(PLAIN)).toBe('1.5 s since the writer failed (simulated)');
  expect(elapsed({})).toBe('');
  expect(drawAt(LAPTOP, run.until('volume-opened'), PLAIN).texts(/./).join()).not.toMatch(
    /recover|failover/,
  );
});

it('names no LSN in an opened node if they are hidden', () => {
  const run = write().after(5_000).act(SELECT).until('page-answered');
  const { texts, picture } = drawAt(LAPTOP, run, {
    ...PLAIN,
    follows: 'read',
    opened: { id: 'B1', page: 24 },
  });
  expect(texts(/./).join()).not.toMatch(/LSN|read point|(?<!#)\d{4}/);
  expect(picture.description).not.toMatch(/LSN|read point/);
});

it.each([null, { id: 'W' }, { id: 'A1' }, { id: 'B1', page: 24 }])(
  'gives a right-to-left word its own direction wherever it is drawn, with %o opened',
  (opened) => {
    const read = write('مرحبا!').after(10_000).act(SELECT).after(10_000);
    const words = [write('مرحبا!').until('batch-sent'), read].flatMap((run) =>
      [LAPTOP, { widthPx: 390, heightPx: 380 }].flatMap((size) =>
        drawAt(size, run, { follows: 'write', opened })
          .texts(/./)
          .filter((text) => text.includes('مر')),
      ),
    );
    expect(words).not.toEqual([]);
    expect(words.filter((text) => !text.includes('\u2068مر'))).toEqual([]);
  },
);
