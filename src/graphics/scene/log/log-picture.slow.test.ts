import { describe, expect, it } from 'vitest';
import { copiesOf } from '../../../analysis/log/source.testkit.ts';
import {
  interventionAt,
  recordRun,
} from '../../../analysis/spacetime/messages/recorded-run.testkit.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { hitTargetAt, type PictureSize } from '../drawing/picture.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../texts.testkit.ts';
import type { LogDisplayOptions } from './log-layout.ts';
import { renderLogPicture } from './log-picture.ts';
import { describeLogCursor } from './log-text.ts';

const DEFAULT_OPTIONS: LogDisplayOptions = {
  selected: null,
  hovered: null,
  columnPx: 34,
  scrollColumns: 0,
  cursor: null,
};

function logAt(
  untilMs: number,
  { group = 'all', ...overrides }: Partial<LogDisplayOptions> & { group?: number | 'all' } = {},
  interventions: readonly Intervention[] = [],
  size?: PictureSize,
) {
  const { events, view } = recordRun(untilMs, interventions);
  return renderLogPicture(
    copiesOf(view, events, group),
    { ...DEFAULT_OPTIONS, ...overrides },
    testViewport(size),
  );
}

const itemsMatching = ({ scene }: ReturnType<typeof logAt>, name: RegExp) =>
  sceneItems(scene).filter(({ id }) => name.test(id));

const RECOVERED = [
  interventionAt(20, { op: 'crash', target: 'W' }),
  interventionAt(40, { op: 'restore', target: 'W' }),
];

describe('the log view', () => {
  it('names no VDL while there is no writer', () => {
    const picture = logAt(30, {}, RECOVERED);
    expect(itemsMatching(picture, /^marker:vdl/)).toEqual([]);
    expect(picture.layout.durability.text).toMatch(/^Only the writer knew the VDL/);
  });

  it('says so if the VDL is another group’s record', () => {
    const { entries, durableLsn } = logAt(40).layout;
    const own = entries.find(({ lsn }) => lsn === durableLsn)!.group;
    const other = entries.find(({ group }) => group !== own)!.group;
    const texts = (group: number) => sceneTexts(logAt(40, { group, columnPx: null }).scene);
    expect(texts(own)).toContain(`durable up to here: VDL ${durableLsn}`);
    expect(texts(other)).toContain(`durable up to here: VDL ${durableLsn} is in another group`);
  });

  it('calls a node empty, not down, once it has restarted without its disk', () => {
    const { scene } = logAt(90, { group: 0 }, [
      interventionAt(20, { op: 'lose', target: 'A1' }),
      interventionAt(25, { op: 'restore', target: 'A1' }),
    ]);
    const texts = sceneItems(scene).flatMap((item) => (item.kind === 'text' ? item.text : []));
    expect(texts).toContain('empty');
    expect(texts).not.toContain('down');
  });

  it('has one column per record of the group and collapses those of other groups', () => {
    const { columns } = logAt(40, { group: 0 }).layout;
    const recordGroups = columns.flatMap((column) =>
      column.kind === 'record' ? column.entry.group : [],
    );
    expect(recordGroups.length).toBeGreaterThan(3);
    expect(new Set(recordGroups)).toEqual(new Set([0]));
    for (const [i, column] of columns.entries())
      if (column.kind === 'others') expect(columns[i + 1]?.kind).not.toBe('others');
  });

  it('marks the read point of a replica only while it is behind the VDL', () => {
    const slow = logAt(40, {}, [interventionAt(5, { op: 'isolate', target: 'R1', on: true })]);
    const { readPoint } = slow.layout.view.instances.find(({ id }) => id === 'R1')!;
    expect(sceneTexts(slow.scene)).toContain(`read point of R1: ${readPoint}`);
    expect(itemsMatching(logAt(0.1), /read-point/)).toEqual([]);
  });

  it('has a row for each node that stores a displayed group', () => {
    const names = (group: number | 'all') =>
      logAt(10, { group }).layout.tracks.map(({ name }) => name);
    expect(names(0)).toEqual(['A1', 'A2', 'B1', 'B2', 'C1', 'C2']);
    expect(names('all')).toEqual(
      logAt(10)
        .layout.view.hosts.map(({ id }) => id)
        .sort(),
    );
  });

  it('combines the segments of all groups in six rows if there are too many nodes', () => {
    const { view } = logAt(10).layout;
    const [first, ...others] = view.groups;
    const spares = view.hosts.map((host) => ({ ...host, id: `${host.id}0` }));
    const segments = first!.segments.map((each) => ({ ...each, host: `${each.host}0` }));
    const groups = [{ ...first!, segments }, ...others];
    const crowded = { ...view, hosts: [...view.hosts, ...spares], groups };
    for (const size of VIEWPORT_SIZES) {
      const { layout, scene } = renderLogPicture(
        copiesOf(crowded, [], 'all'),
        DEFAULT_OPTIONS,
        testViewport(size),
      );
      expect(layout.tracks.map(({ name }) => name)).toEqual(
        [1, 2, 3, 4, 5, 6].map((k) => `Copy ${k}`),
      );
      expect(findIllegibleTexts(scene)).toEqual([]);
    }
  });

  it('shows the latest records, and older ones when scrolled back', () => {
    const now = logAt(300).layout;
    expect(now.to).toBe(now.columns.length);
    expect(now.from).toBeGreaterThan(0);
    expect(logAt(300, { scrollColumns: 10 }).layout.to).toBe(now.to - 10);
  });

  it('draws the VDL line between the last durable record and the next', () => {
    for (const untilMs of [1.2, 8, 20.4, 61]) {
      const picture = logAt(untilMs);
      const [line] = itemsMatching(picture, /^marker:vdl\.line$/);
      const x = line?.kind === 'lines' ? line.points[0]! : Number.NaN;
      for (const target of picture.hitTargets.filter(({ entity }) => entity?.kind === 'record'))
        expect(target.x < x).toBe(Number(target.entity?.id) <= picture.layout.view.volume.vdl);
    }
  });

  it.each(VIEWPORT_SIZES)('is legible at $widthPx × $heightPx', (size) => {
    const down = [interventionAt(100, { op: 'crash', target: 'A1' })];
    for (const group of [0, 'all'] as const)
      for (const columnPx of [null, 17, 34]) {
        expect(findIllegibleTexts(logAt(160, { group, columnPx }, down, size).scene)).toEqual([]);
        expect(findIllegibleTexts(logAt(200, { group, columnPx }, RECOVERED, size).scene)).toEqual(
          [],
        );
      }
  });

  it('marks a missing record, and later shows that gossip filled the gap', () => {
    const dropped = [interventionAt(5, { op: 'drop-next', target: '0/e' })];
    expect(itemsMatching(logAt(40, { group: 0 }, dropped), /^0\/e\..*missing/)).not.toEqual([]);
    const repaired = logAt(300, { group: 0, columnPx: 6 }, dropped);
    expect(itemsMatching(repaired, /^0\/e\..*missing/)).toEqual([]);
    expect(itemsMatching(repaired, /^0\/e\.fetched/).length).toBeGreaterThan(0);
  });

  it('hatches an annulled range and labels it with its LSNs', () => {
    const { scene, layout } = logAt(200, {}, RECOVERED);
    const [range] = layout.view.volume.ranges;
    expect(layout.columns.filter(({ kind }) => kind === 'cancelled')).toHaveLength(1);
    expect(sceneTexts(scene).join()).toContain(`annulled LSNs ${range!.above + 1}–${range!.upTo}`);
    expect(sceneItems(scene).filter(({ id }) => id.startsWith('annulled'))).toHaveLength(1);
  });

  it('reports that a group beyond the end of the volume does not exist yet', () => {
    expect(logAt(5, { group: 9 }).description).toBe('Group 9 does not exist yet.');
  });

  it('has a power button that restarts a crashed node', () => {
    const { hitTargets } = logAt(20, { group: 0 }, [
      interventionAt(5, { op: 'crash', target: 'B1' }),
    ]);
    const { action } = hitTargets.find(({ name }) => name === 'Restart B1')!;
    expect(action?.act).toEqual({ op: 'restore', target: 'B1' });
  });

  it('describes the record under the pointer and under the keyboard cursor', () => {
    const picture = logAt(40, { group: 0 });
    const [first] = picture.hitTargets;
    expect(hitTargetAt(picture, first!.x + 1, 200)?.name).toMatch(
      /^Redo record \d+, group 0, page \d+/,
    );
    const at = picture.layout.columns.findIndex(({ kind }) => kind === 'record');
    expect(describeLogCursor(picture.layout, 0, at)).toMatch(/^LSN \d+ on A1: acknowledged/);
  });
});
