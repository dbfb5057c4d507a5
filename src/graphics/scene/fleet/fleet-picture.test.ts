import { describe, expect, it } from 'vitest';
import { extrapolateFleet } from '../../../analysis/fleet/extrapolate-fleet.ts';
import {
  fleetFromView,
  SLOT_STATUSES,
  type StorageFleet,
  slotStatusCode,
} from '../../../analysis/fleet/fleet.ts';
import { VOLUME_SIZE_PRESETS } from '../../../analysis/fleet/fleet-scales.ts';
import { PageOwnerIndex } from '../../../analysis/fleet/page-owners.ts';
import { IDLE_CONFIG } from '../../../scenario/demonstrations/base-config.ts';
import { createAuroraModel } from '../../../sim/aurora/aurora.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import { bootstrapVolume } from '../../../sim/database/volume.ts';
import { Kernel } from '../../../sim/engine/kernel/kernel.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import type { DisplayItem, Rect, TextItem } from '../drawing/display-list.ts';
import { contains, overlaps } from '../drawing/geometry.ts';
import { sectorCenter } from '../drawing/hexagon.ts';
import { hexagonHolePx } from '../lesson-diagrams/group-hexagon.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { buildFleetPicture } from './fleet-picture.ts';
import { cellAtPoint, cellOfGroup, sectorIndexAt, visibleCells } from './hex-grid.ts';
import { type FleetDisplayOptions, fleetHexGrid, maxFleetZoom } from './layout.ts';
import { formatPageCounts } from './page-owner-text.ts';

const SHAPE = { r: 90, hole: 0.5, gap: 0, pairGap: 0 };

/** Returns the view of an idle cluster at `untilUs`, after applying the acts 1 ms apart. */
function viewAfter(acts: readonly Act[] = [], untilUs: number = millis(50), groups = 4) {
  const interventions = acts.map(
    (act, i): Intervention => ({ at: { timeUs: millis(5 + i), n: 0 }, act }),
  );
  const kernel = new Kernel(
    createAuroraModel({ ...IDLE_CONFIG, groups, pagesPerGroup: groups < 3 ? 31 : 16 }),
    1,
    interventions,
  );
  while ((kernel.nextUs() ?? Number.POSITIVE_INFINITY) <= untilUs) if (!kernel.step()) break;
  return buildClusterView(kernel);
}

const DEFAULT_SIZE = { widthPx: 700, heightPx: 420 };

const displayOptions = (overrides: Partial<FleetDisplayOptions> = {}): FleetDisplayOptions => ({
  theme: 'dark',
  camera: { k: 1, x: 0, y: 0 },
  cursor: null,
  hosts: new Set(),
  selected: null,
  ...overrides,
});

const drawItems = (
  fleet: StorageFleet,
  overrides: Partial<FleetDisplayOptions> = {},
  size = DEFAULT_SIZE,
): readonly DisplayItem[] => {
  const { scene } = buildFleetPicture(fleet, displayOptions(overrides), size, estimateTextWidth);
  return [...scene.actors, ...scene.front];
};

const matchingIds = (items: readonly DisplayItem[], pattern: RegExp): readonly string[] =>
  items.map(({ id }) => id).filter((id) => pattern.test(id));

function boxOf({ x, y, w, size, align }: TextItem): Rect {
  const left = align === 'center' ? x - w / 2 : align === 'right' ? x - w : x;
  return { x: left, y: y - size * 0.75, w, h: size * 0.95 };
}

/** Returns the pairs of text items that overlap. */
function collisions(items: readonly DisplayItem[]): readonly string[] {
  const texts = items.filter((item): item is TextItem => item.kind === 'text');
  return texts.flatMap((a, i) =>
    texts
      .slice(i + 1)
      .filter((b) => overlaps(boxOf(a), boxOf(b)))
      .map((b) => `${a.id} on ${b.id}`),
  );
}

/** Returns a camera centered on a group at zoom factor `k`. */
function cameraOn(fleet: StorageFleet, group: number, k: number) {
  const { x, y } = cellOfGroup(fleetHexGrid(fleet.groupCount, DEFAULT_SIZE), group);
  return { k, x: DEFAULT_SIZE.widthPx / 2 - k * x, y: DEFAULT_SIZE.heightPx / 2 - k * y };
}

describe('the hex grid', () => {
  it.each([1, 4, 16, 64, 13_108])(
    'fits %i cells in the viewport and finds each by position',
    (count) => {
      const grid = fleetHexGrid(count, DEFAULT_SIZE);
      expect(visibleCells(grid, DEFAULT_SIZE.widthPx, DEFAULT_SIZE.heightPx)).toHaveLength(count);
      for (const at of [0, 1, Math.floor(count / 2), count - 1].filter((each) => each < count)) {
        const { x, y } = cellOfGroup(grid, at);
        expect(x - grid.r * 0.9).toBeGreaterThan(0);
        expect(y + grid.r).toBeLessThan(DEFAULT_SIZE.heightPx);
        expect(cellAtPoint(grid, x + grid.r * 0.3, y - grid.r * 0.3)?.group).toBe(at);
      }
    },
  );

  it('maps a direction to its sector', () => {
    [...'abcdef'].forEach((slot, k) => {
      const { x, y } = sectorCenter(slot, SHAPE);
      expect(sectorIndexAt(x, y)).toBe(k);
    });
  });

  it.each([...'wide tall small'.split(' ')])(
    'has no overlapping labels in a %s viewport',
    (kind) => {
      const sizes = { wide: [980, 420], tall: [360, 500], small: [366, 180] } as const;
      const [widthPx, heightPx] = sizes[kind as keyof typeof sizes];
      const acts: readonly Act[] = [
        { op: 'crash-zone', az: 'C' },
        { op: 'lose', target: 'A1' },
      ];
      for (const groups of [1, 2, 4, 9, 16]) {
        const fleet = fleetFromView(viewAfter(acts, seconds(3), groups));
        expect(collisions(drawItems(fleet, {}, { widthPx, heightPx }))).toEqual([]);
      }
    },
  );

  it.each(VOLUME_SIZE_PRESETS.map(({ groups }) => groups))(
    'has no overlapping labels with %i groups',
    (groups) => {
      const fleet = extrapolateFleet(
        viewAfter([{ op: 'crash', target: 'A1' }]),
        IDLE_CONFIG,
        groups,
      );
      const max = maxFleetZoom(groups, DEFAULT_SIZE);
      for (const fraction of [0, 0.2, 0.4, 0.6, 0.8, 1]) {
        const camera = cameraOn(fleet, groups - 2, 1 + (max - 1) * fraction);
        expect(collisions(drawItems(fleet, { camera }))).toEqual([]);
      }
    },
  );
});

describe("a group's hexagon", () => {
  const degraded = fleetFromView(
    viewAfter([
      { op: 'crash-zone', az: 'C' },
      { op: 'crash', target: 'A1' },
    ]),
  );

  it('hatches exactly the segments that are down', () => {
    const items = drawItems(degraded);
    const dead = matchingIds(items, /dead\.name/);
    expect(dead).toHaveLength(
      degraded.statusCodes.filter((state) => state === slotStatusCode(SLOT_STATUSES.down)).length,
    );
    expect(dead).toContain('PG 0.dead.name a');
    expect(dead).not.toContain('PG 0.dead.name b');
    expect(matchingIds(items, /hatch/)).toEqual(
      [0, 1, 2, 3].map((group) => `PG ${group}.dead.hatch`),
    );
  });

  it('has a closed outline if writes continue and a broken one if they are blocked', () => {
    const items = drawItems(degraded);
    const blocked = [...degraded.writesOk.keys()].filter((group) => degraded.writesOk[group] === 0);
    expect(blocked.length).toBeGreaterThan(0);
    expect(matchingIds(items, /\.outline$/)).toHaveLength(degraded.groupCount);
    expect(
      matchingIds(
        items.filter((item) => 'dash' in item),
        /\.outline$/,
      ),
    ).toEqual(blocked.map((group) => `PG ${group}.outline`));
  });

  it('outlines exactly the segments that a highlighted node holds', () => {
    const { scene } = buildFleetPicture(
      degraded,
      displayOptions({ hosts: new Set(['B1']) }),
      DEFAULT_SIZE,
      estimateTextWidth,
    );
    const groups = [...Array(degraded.groupCount).keys()].filter((group) =>
      [0, 1, 2, 3, 4, 5].some((k) => degraded.segmentAt(group, k)?.host.id === 'B1'),
    );
    expect(matchingIds(scene.front, /^carried/)).toEqual(groups.map((group) => `carried ${group}`));
  });

  it('hit tests to a segment, described by its host and state, or to the group', () => {
    const picture = buildFleetPicture(degraded, displayOptions(), DEFAULT_SIZE, estimateTextWidth);
    const { x, y } = cellOfGroup(picture.layout.grid, 0);
    const at = sectorCenter('a', { ...SHAPE, r: picture.layout.grid.r });
    const target = picture.hitTest?.(x + at.x, y + at.y);
    expect(target?.name).toMatch(
      /^Group 0, copy a on A1: down\. 3 of 6 copies are available: writes blocked\./,
    );
    expect(target?.entity).toEqual({ kind: 'segment', id: '0/a' });
    expect(picture.hitTest?.(x, y)?.entity).toEqual({ kind: 'group', id: '0' });
  });
});

describe('page icons', () => {
  const pages = { pagesPerGroup: IDLE_CONFIG.pagesPerGroup };
  const start = bootstrapVolume(IDLE_CONFIG.volume, IDLE_CONFIG);
  /** The fixture adds a second database, which owns two table pages in each group. */
  const owners = new PageOwnerIndex(start, pages, []);
  const table = (group: number) => [{ table: 'people', pages: [group * 16 + 14, group * 16 + 15] }];
  const crm = (group: number) => ({
    database: 'crm',
    index: 1,
    count: 2,
    tables: table(group),
  });
  const shared = fleetFromView(viewAfter(), (group) => {
    const groupPages = owners.groupPages(group);
    const taken = crm(group).tables.flatMap((each) => each.pages);
    const free = groupPages.free.filter((page) => !taken.includes(page));
    return { ...groupPages, databases: [...groupPages.databases, crm(group)], free };
  });
  const size = { widthPx: 700, heightPx: 460 };

  it('show every page, mark those of a second database, and have a key', () => {
    const items = drawItems(shared, {}, size);
    const { databases, free } = shared.pages(0)!;
    expect(matchingIds(items, /^PG 0\.\w+-page-\d+$/)).toHaveLength(16);
    expect(matchingIds(items, /^PG 0\.0-page-\d+$/)).toHaveLength(databases[0]!.count);
    expect(matchingIds(items, /^PG 0\.free-page/)).toHaveLength(free.length);
    expect(matchingIds(items, /^PG 0\..*owner$/)).toEqual([
      'PG 0.1-page-14-owner',
      'PG 0.1-page-15-owner',
    ]);
    expect(items.find(({ id }) => id === 'key-1-name')).toMatchObject({ text: 'crm' });
  });

  it.each([16, 31])('overlap no label or sector with %i pages per group', (pagesPerGroup) => {
    const groups = pagesPerGroup === 31 ? 2 : 4;
    const config = { ...IDLE_CONFIG, groups, pagesPerGroup };
    const all = new PageOwnerIndex(bootstrapVolume(IDLE_CONFIG.volume, config), config, []);
    const fleet = fleetFromView(viewAfter([], millis(50), groups), (group) =>
      all.groupPages(group),
    );
    for (const heightPx of [240, 300, 398, 460, 540]) {
      const pictureSize = { widthPx: 700, heightPx };
      const items = drawItems(fleet, {}, pictureSize);
      expect(collisions(items)).toEqual([]);
      const texts = items.filter((item) => item.kind === 'text').map(boxOf);
      const cell = cellOfGroup(fleetHexGrid(groups, pictureSize), 0);
      const points = items.flatMap((item) =>
        item.kind === 'poly' && item.of === 'PG 0' ? item.points : [],
      );
      expect(points.length).toBeGreaterThan(0);
      for (let k = 0; k < points.length; k += 2) {
        const corner = { x: points[k]!, y: points[k + 1]! };
        expect(texts.filter((text) => contains(text, corner))).toEqual([]);
        expect(Math.hypot(corner.x - cell.x, corner.y - cell.y)).toBeLessThan(
          hexagonHolePx(cell.r),
        );
      }
    }
  });

  it('are omitted if they do not fit or if page owners are unknown', () => {
    const small = { widthPx: 366, heightPx: 200 };
    expect(matchingIds(drawItems(shared, {}, small), /-page-/)).toEqual([]);
    expect(matchingIds(drawItems(fleetFromView(viewAfter()), {}, size), /-page-/)).toEqual([]);
  });

  it('have a text description', () => {
    const picture = buildFleetPicture(shared, displayOptions(), size, estimateTextWidth);
    const { x, y } = cellOfGroup(picture.layout.grid, 0);
    const { databases, free } = shared.pages(0)!;
    const shop = databases[0]!.count;
    expect(picture.hitTest?.(x, y)?.name).toContain(
      `Pages: ${shop} shop, 2 crm, 5 system (storage treats them all alike). PGCL`,
    );
    const fifth = { ...crm(0), database: 'hr', index: 4 };
    const many = { ...shared.pages(0)!, databases: [...databases, fifth] };
    expect(formatPageCounts(many)).toContain('2 crm, 2 hr (database 5, same icon as database 1), ');
    expect(formatPageCounts(shared.pages(0)!)).toBe(
      `${shop} shop, 2 crm, 5 system, ${free.length} free`,
    );
  });
});

describe('the number of display items', () => {
  it.each(VOLUME_SIZE_PRESETS.map(({ groups }) => groups))(
    'stays small with %i groups at any zoom',
    (groups) => {
      const acts: readonly Act[] = [
        { op: 'crash-zone', az: 'C' },
        { op: 'crash', target: 'A1' },
      ];
      const fleet = extrapolateFleet(viewAfter(acts), IDLE_CONFIG, groups);
      const max = maxFleetZoom(groups, DEFAULT_SIZE);
      for (const fraction of [0, 0.05, 0.1, 0.2, 0.4, 0.7, 1]) {
        const camera = cameraOn(fleet, Math.floor(groups / 2), 1 + (max - 1) * fraction);
        expect(drawItems(fleet, { camera, hosts: new Set(['A1']) }).length).toBeLessThan(2_400);
      }
      expect(drawItems(fleet).length).toBeLessThan(groups > 20_000 ? 400 : 300);
    },
  );
});

describe('a fleet drawn as a texture', () => {
  it('gives each blocked group its own bar and ring, and enlarges the worst group', () => {
    const fleet = extrapolateFleet(
      viewAfter([
        { op: 'crash-zone', az: 'C' },
        { op: 'crash', target: 'A1' },
      ]),
      IDLE_CONFIG,
      6_400,
    );
    const items = drawItems(fleet);
    const grid = fleetHexGrid(6_400, DEFAULT_SIZE);
    const redBars = items
      .filter((item) => item.kind === 'rect')
      .filter(({ fill }) => fill === sceneColors('dark').fail);
    const groups = [...fleet.writesOk.keys()];
    const blocked = groups.filter((group) => !fleet.writesOk[group]);
    expect(
      groups.filter((group) => redBars.some((bar) => contains(bar, cellOfGroup(grid, group)))),
    ).toEqual(blocked);
    expect(matchingIds(items, /^blocked/)).toHaveLength(blocked.length);
    expect(items.find(({ id }) => id === 'worst.count')).toMatchObject({ text: '3 up' });
    expect(items.find(({ id }) => id === 'worst.counted')).toMatchObject({ text: 'worst' });
  });
});
