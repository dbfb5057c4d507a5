import { describe, expect, it } from 'vitest';
import {
  presetWith,
  type TimedActs,
} from '../../../analysis/account/clients/record-clients.testkit.ts';
import { computeAccount } from '../../../analysis/account/compute-account.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { kill, restart } from '../../../analysis/account/without/without.testkit.ts';
import { readMoment } from '../../../analysis/metrics/moment.ts';
import { buildTracks } from '../../../analysis/metrics/tracks.ts';
import { renderTracks } from '../../../graphics/scene/metrics/tracks-picture.ts';
import { sceneItems, testViewport } from '../../../graphics/scene/texts.testkit.ts';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { readWordAct } from '../../../lessons/story/word-requests.ts';
import { burstAct } from '../../../scenario/compare/burst.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { timeAxis } from './axis.ts';
import { layOutRow, listLanes, noteOf } from './lanes.ts';
import { type Box, xOf } from './layout.ts';
import { describeBar } from './strip-text.ts';
import { requestsOf } from './widen-writes.ts';

const WIDTH_PX = 900;
const UPDATE = writeWordAct(2000, 'pear');
const WORD: readonly Act[] = [{ op: 'reserve-row', id: 2000 }, UPDATE];

const accountOf = (script: readonly TimedActs[], ms: number, preset = 'one-row') =>
  computeAccount(presetWith(preset, script), endOfInstant(millis(ms)));

function draw(account: ReturnType<typeof accountOf>, mysql: MysqlAccount | null = null) {
  const { untilUs } = account;
  const stripAxis = timeAxis([account], untilUs, WIDTH_PX, mysql);
  const measure = (text: string): number => 6.5 * text.length;
  const space = { ...stripAxis, widthPx: WIDTH_PX, isNarrow: false, measure };
  const lanes = listLanes([account], mysql, space.spans);
  const rows = lanes.map((lane) => layOutRow(space, lane, untilUs));
  const bars = rows.map((row) => row.filter(({ kind }) => /(write|read)$/.test(kind)));
  const widened = requestsOf(space.spans);
  const axis = { leftPx: 56, widthPx: WIDTH_PX, scale: space.axis, widened };
  const tracks = buildTracks(account, untilUs, (us) => xOf(space, us));
  const textsAt = (widthPx: number) => {
    const render = renderTracks(
      { tracks, axis, marks: [] },
      testViewport({ widthPx, heightPx: 560 }),
    );
    const { scene } = render({
      moment: readMoment(account, untilUs),
      hasLine: false,
      selected: null,
    });
    return sceneItems(scene).flatMap((item) => (item.kind === 'text' ? item : []));
  };
  const labels = bars.flat().map(({ kind, text }) => `${kind}: ${text}`);
  return {
    space,
    lanes,
    rows,
    bars,
    labels,
    widened,
    textsAt,
    texts: textsAt(1_200).map(({ text }) => text),
  };
}

const widthOf = ({ left, right }: Box): number => right - left;

const isCovered = (row: readonly Box[], fromX: number, toX: number): boolean =>
  row.some(({ kind, left, right }) => kind === 'commit' && left <= fromX && toX <= right);

describe('a widened request', () => {
  it.each<[string, readonly Act[], string, string]>([
    ['the reader’s word', WORD, 'write', '“pear”'],
    ['a typed statement', [UPDATE], 'write', 'UPDATE'],
    ['a read', [readWordAct('R1')], 'read', 'one read'],
    ['the write after a fault', [kill('A1')], 'write', 'one write'],
  ])(
    'has a bar in the strip, and a name in its tooltip and in Metrics: %s',
    (_, acts, kind, name) => {
      const { labels, bars, texts, widened } = draw(accountOf([[215, ...acts]], 600));
      expect(labels).toEqual([`${kind}: `]);
      expect(widthOf(bars[0]![0]!)).toBeGreaterThan(72);
      expect(texts).toContain(name);
      expect(texts.filter((text) => text.startsWith('only'))).toEqual([]);
      expect(describeBar(widened, widened[0]!.fromUs + 1)).toMatch(
        new RegExp(`^${name}, (committed|answered) in \\d\\.\\d\\sms$`),
      );
    },
  );

  it('keeps the word if it is also the first write after an earlier action', () => {
    const { widened } = draw(
      accountOf(
        [
          [214, kill('A1')],
          [215, ...WORD],
        ],
        600,
      ),
    );
    expect(widened.map(({ names }) => names[0])).toEqual(['“pear”']);
  });

  it('keeps the word’s bar clear of a slow write of the workload that overlaps it', () => {
    const slowed: TimedActs = [215, { op: 'slow', target: 'W', on: true }];
    const [first] = draw(accountOf([slowed], 600)).widened;
    const midwayMs = Math.round((first!.fromUs + first!.toUs) / 2_000);
    const { widened } = draw(accountOf([slowed, [midwayMs, ...WORD]], 600));
    expect(widened.map(({ names }) => names[0])).toEqual(['“pear”']);
  });

  it('grows without a dot while it is under way, and moves no mark', () => {
    const [early, late, done] = [215.5, 216, 220].map((ms) =>
      draw(accountOf([[215, ...WORD]], ms)),
    );
    expect(late!.bars[0]!.map(({ kind }) => kind)).toEqual(['open-write']);
    expect(widthOf(late!.bars[0]![0]!)).toBeGreaterThan(widthOf(early!.bars[0]![0]!) + 10);
    expect(done!.bars[0]![0]!.left).toBe(late!.bars[0]![0]!.left);
    expect(describeBar(late!.widened, millis(216))).toBe('“pear”, under way');
  });

  it.each<[string, readonly TimedActs[], number]>([
    [
      'is held up',
      [
        [200, kill('A1'), kill('B1'), kill('C1')],
        [215, ...WORD],
      ],
      900,
    ],
    [
      'ends an outage',
      [
        [200, kill('A1'), kill('B1'), kill('C1')],
        [215, ...WORD],
        [400, restart('A1')],
      ],
      900,
    ],
    [
      'is never confirmed',
      [
        [215, ...WORD],
        [215.5, kill('W')],
      ],
      9_000,
    ],
  ])('is not the reader’s word if that %s', (_, script, ms) => {
    const { widened, rows } = draw(accountOf(script, ms));
    expect(widened.filter(({ isOwn, isOpen }) => isOwn || isOpen)).toEqual([]);
    expect(rows[0]!.map(({ kind }) => kind)).toContain('stopped');
  });

  it('is in proportion to the same write on MySQL', () => {
    const account = accountOf([[215, ...WORD]], 600);
    const { fromUs: sentUs, waitUs } = draw(account).widened[0]!;
    const commits = AppendLog.of([{ sentUs, timeUs: sentUs + 4 * waitUs, n: 0, value: 0 }]);
    const { untilUs, writes } = account;
    const mysql = {
      untilUs,
      writes,
      commits,
      failovers: [],
      replica: null,
      catchUp: null,
      isFarBehind: false,
      phrases: new Map(),
    };
    const [aurora, other] = draw(account, mysql).bars.map(([bar]) => widthOf(bar!));
    expect(other).toBeGreaterThan(3 * aurora!);
  });

  it('is explained below the strip', () => {
    const { space, lanes } = draw(accountOf([[215, ...WORD]], 600));
    expect(noteOf(space, lanes)).toBe('not to scale: single writes are magnified');
    expect(noteOf({ ...space, widthPx: 280 }, lanes)).toBe('not to scale');
  });
});

describe('widening leaves no hole', () => {
  it('in steady reads', () => {
    const { rows, space, widened } = draw(
      accountOf(
        [
          [300, kill('R1')],
          [900, kill('A1')],
        ],
        1_200,
        'writes-and-reads',
      ),
    );
    expect(widened).toHaveLength(2);
    for (const { fromUs, toUs } of widened)
      expect(isCovered(rows[1]!, xOf(space, fromUs), xOf(space, toUs))).toBe(true);
  });

  it('in the writes after a burst', () => {
    const { rows, space } = draw(accountOf([[6_000, burstAct(600, 1)]], 12_000));
    expect(isCovered(rows[0]!, xOf(space, millis(6_050)), xOf(space, millis(7_200)))).toBe(true);
  });
});

it.each([1_200, 980])('puts each track’s title above its value axis at %i px', (widthPx) => {
  const texts = draw(accountOf([], 300)).textsAt(widthPx);
  for (const title of ['Commit time', 'Copies up', 'Replica lag'])
    expect(texts.filter(({ text }) => text === title).map(({ x }) => x)).toEqual([10]);
});
