import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { openGroup } from '../../../../analysis/cluster/tiles/has-tiles.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import type { DisplayItem, PathItem } from '../../drawing/display-list.ts';
import { center, contains, encloses, insetRect, overlaps, right } from '../../drawing/geometry.ts';
import { hitTargetAt } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { sceneItems, sceneTexts } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { routeBetween } from '../layout/routes.ts';
import { boundsOf } from '../subject/bounds.ts';
import { clusterViewportIn } from '../viewport.ts';

const LAPTOP = clusterViewportIn({ widthPx: 1_167, heightPx: 561 });
const PHONE = clusterViewportIn({ widthPx: 393, heightPx: 359 });
const DISPLAY = { theme: 'light', rateUs: 500, reducedMotion: false, hasMenus: true } as const;

function terabyte(config = {}) {
  const run = createTerabyteRun();
  return new RunSource({
    ...run,
    scenario: { ...run.scenario, config: { ...run.scenario.config, ...config } },
  });
}

function draw(run: RunSource, viewport = LAPTOP, options = {}, isPlaying = false) {
  const source = run.source();
  const model = deriveClusterModel(source, options);
  const display = { ...DISPLAY, isPlaying, shownUs: source.view.timeUs };
  return {
    ...createClusterRenderer(estimateTextWidth)(model, viewport, display),
    model,
    ...source,
  };
}

type Drawn = ReturnType<typeof draw>;

const hostsOf = ({ view }: Drawn, group: number) =>
  view.groups[group]!.segments.map(({ host }) => host).sort();

const copiesIn = ({ model }: Drawn, ...states: string[]) =>
  [...model.volume!.copies].flatMap(([host, copies]) =>
    copies.flatMap((copy) => (states.includes(copy.state) ? { ...copy, host } : [])),
  );

describe.each([
  ['a laptop', LAPTOP],
  ['a phone', PHONE],
])('on %s', (_, viewport) => {
  const picture = draw(terabyte().until('commit-returned'), viewport);
  const tiles = [...picture.layout.nodes.values()];

  it('every node has a tile in its zone, and a click on its middle kills it', () => {
    expect(tiles).toHaveLength(48);
    for (const { id, box } of tiles) {
      expect(encloses(picture.boxes[`zone:${id[0]}`]!, box)).toBe(true);
      expect(tiles.filter((other) => overlaps(other.box, box))).toHaveLength(1);
      expect(Math.min(box.w, box.h)).toBeGreaterThanOrEqual(24);
      const { x, y } = center(box);
      expect(hitTargetAt(picture, x, y)?.action?.act).toEqual({ op: 'crash', target: id });
    }
  });

  it('no wire passes through a tile', () => {
    for (const { id } of tiles) {
      const { pointAt } = routeBetween(picture.layout, 'W', id)!;
      const points = Array.from({ length: 201 }, (_, k) => pointAt(k / 200));
      const crossed = tiles.filter(({ box }) =>
        points.some((at) => contains(insetRect(box, 1), at)),
      );
      expect(crossed).toEqual([]);
    }
  });

  it('the name of the write’s group ends before the tiles', () => {
    const name = sceneItems(picture.scene).find(({ id }) => id === 'group.group-name')!;
    expect(right(boundsOf(name))).toBeLessThan(picture.layout.nodeX);
  });

  it('the tiles are one grid for the keyboard', () => {
    const ofNodes = picture.hitTargets.filter(
      (each) => (each.menuOf ?? each.entity)?.kind === 'node',
    );
    expect(ofNodes.length).toBeGreaterThanOrEqual(48);
    expect(ofNodes.every(({ gridKeys }) => gridKeys)).toBe(true);
  });
});

it('keeps the pulse of a commit off the group’s name, also when magnified', () => {
  const run = terabyte().until('commit-returned');
  for (const viewport of [LAPTOP, PHONE, clusterViewportIn({ widthPx: 1_800, heightPx: 950 })]) {
    const items = sceneItems(draw(run, viewport, {}, true).scene);
    const [pulse, name] = ['wave.outline', 'group.group-name'].map((id) =>
      items.find((each) => each.id === id),
    ) as [PathItem, DisplayItem];
    expect(contains(pulse.clip!, pulse)).toBe(true);
    expect(overlaps(pulse.clip!, boundsOf(name))).toBe(false);
  }
});

it('keeps the count’s words inside the writer in a low embed', () => {
  const run = terabyte().until('commit-returned');
  for (let heightPx = 260; heightPx <= 300; heightPx += 5) {
    const { scene, boxes } = draw(run, clusterViewportIn({ widthPx: 393, heightPx }));
    const words = sceneItems(scene).find(({ id }) => id === 'seat:.needed')!;
    expect(encloses(insetRect(boxes['W']!, 2), boundsOf(words))).toBe(true);
  }
});

it('draws every copy, and counts them where they do not fit', () => {
  const run = terabyte().until('commit-returned');
  const squaresIn = ({ scene }: Drawn) =>
    sceneItems(scene).filter(({ id }) => /\.copy-\d+\//.test(id));
  expect(squaresIn(draw(run))).toHaveLength(600);
  expect(squaresIn(draw(run, PHONE))).toHaveLength(600);
  const low = draw(run, clusterViewportIn({ widthPx: 393, heightPx: 230 }));
  expect(squaresIn(low)).toEqual([]);
  for (const { id, segments } of low.view.hosts)
    expect(sceneItems(low.scene)).toContainEqual(
      expect.objectContaining({ id: `${id}.copies`, text: String(segments.length) }),
    );
});

it('wires, counts and marks the nodes to which the engine sends each write', () => {
  const run = terabyte().until('commit-returned').kill('B6', 'A2');
  const groups = new Set<number>();
  for (let writes = 0; writes < 8;) {
    const sent = run.step()!.sent.filter(({ message }) => message.type === 'WRITE');
    if (sent.length < 6) continue;
    writes++;
    const picture = draw(run);
    const { model, view } = picture;
    const receivers = view.flights.flatMap(({ kind, toHost }) => (kind === 'redo' ? toHost : []));
    const nodes = model.zones.flatMap((zone) => zone.nodes);
    const wired = nodes.flatMap(({ id, wire }) => (wire ? id : []));
    expect(wired.toSorted()).toEqual(hostsOf(picture, model.count!.group!));
    expect(receivers).toEqual(expect.arrayContaining(wired));
    const marked = copiesIn(picture, 'awaited', 'pending', 'durable').map(({ host }) => host);
    expect(marked).toEqual(wired.filter((id) => !['B6', 'A2'].includes(id)));
    groups.add(model.count!.group!);
  }
  expect(groups.size).toBeGreaterThan(4);
});

it('explains a copy under the pointer, and outlines its group’s six', () => {
  const picture = draw(terabyte().until('commit-returned'));
  const square = sceneItems(picture.scene).find(({ id }) => id.endsWith('.copy-55/c'))!;
  const found = picture.explainAt!(center(square as never))!;
  expect(found.text).toMatch(/Group 55 has pages of shop/);
  const owners = found
    .related!.filter((box) => encloses(picture.layout.bands, box))
    .map((box) => hitTargetAt(picture, box.x + 1, box.y + 9)?.id);
  expect(owners.toSorted()).toEqual(hostsOf(picture, 55));
});

it('marks the copies that are left of a group without a quorum', () => {
  const run = terabyte().until('commit-returned');
  const [a, b, c, ...left] = hostsOf(draw(run), 41);
  const picture = draw(run.kill(a!, b!, c!));
  const marked = copiesIn(picture, 'no quorum').filter(({ group }) => group === 41);
  expect(marked.map(({ host }) => host).sort()).toEqual(left);
  expect(picture.description).toMatch(/No write quorum in groups? .*41/);
});

const itemOf = ({ scene }: Drawn, id: string) => sceneItems(scene).find((each) => each.id === id);
const squareOf = (picture: Drawn, { host, id }: { host: string; id: string }) =>
  center(itemOf(picture, `${host}.copy-${id}`) as never);
const nodesOf = ({ model }: Drawn) => model.zones.flatMap(({ nodes }) => nodes);
const replace = (target: string) => ({ op: 'replace', target, reason: 'suspected' }) as const;

function expectTravelers(picture: Drawn, count: number): void {
  const repairs = picture.view.groups.flatMap(({ places, segments }) =>
    places.flatMap(({ replacement }) => (replacement ? { ...replacement, segments } : [])),
  );
  expect(repairs).toHaveLength(count);
  for (const { segment, source, host, percent, segments } of repairs) {
    const from = squareOf(picture, segments.find(({ id }) => id === source)!);
    const to = squareOf(picture, { host, id: segment });
    expect(itemOf(picture, `repair:${segment}.way`)).toMatchObject({
      points: [from.x, from.y, to.x, to.y],
    });
    const at = center(itemOf(picture, `repair:${segment}.traveler`) as never);
    const share =
      Math.hypot(at.x - from.x, at.y - from.y) / Math.hypot(to.x - from.x, to.y - from.y);
    expect(percent).toBeGreaterThan(0);
    expect(Math.floor(share * 100)).toBe(percent);
  }
}

it('moves each copy of a dead node from its source to its target', () => {
  const run = terabyte().until('commit-returned').kill('B6').act(replace('B6'));
  expectTravelers(draw(run.after(1_000_000)), 13);
  expectTravelers(draw(run.after(1_000_000), PHONE), 13);
});

it('checks off rebuilt copies for 30 simulated seconds', () => {
  const { workload } = createTerabyteRun().scenario.config;
  const run = terabyte({ workload: { ...workload, on: false } })
    .kill('B6')
    .act(replace('B6'));
  const targets = copiesIn(draw(run.after(1_000_000)), 'target');
  const picture = draw(run.to(37_000_000));
  for (const { host, id } of targets)
    expect(itemOf(picture, `${host}.copy-${id}-check`)).toBeDefined();
  expect(itemOf(picture, 'headings.key-rebuilt-name')).toBeDefined();
  expect(picture.description).toContain('13 copies of 13 groups are newly rebuilt');
  expect(copiesIn(draw(run.to(39_000_000)), 'rebuilt')).toEqual([]);
});

it('keeps the other tiles’ squares when repairs pile up on one node', () => {
  const { detection } = createTerabyteRun().scenario.config;
  const run = terabyte({ detection: { ...detection, segmentUs: 1_000_000 } });
  const before = draw(run.until('commit-returned'));
  const dead = before.view.hosts.flatMap(({ id, az }) => (az === 'C' && id !== 'C5' ? id : []));
  const picture = draw(run.kill(...dead).after(4_000_000));
  expectTravelers(picture, 88);
  const square = before.view.groups[0]!.segments[0]!;
  expect(squareOf(picture, square).x).toBeCloseTo(squareOf(before, square).x);
});

it('shows that a node which restarts without its disk is empty', () => {
  const run = terabyte().until('commit-returned').act({ op: 'lose', target: 'B6' });
  const picture = draw(run.act({ op: 'restore', target: 'B6' }).after(1_000_000));
  const gone = copiesIn(picture, 'destroyed');
  expect(gone.map(({ host }) => host)).toEqual(Array(13).fill('B6'));
  expect(picture.description).toContain('13 copies of 13 groups are empty, on B6');
  expect(picture.explainAt!(squareOf(picture, gone[0]!))!.text).toContain('B6 (empty)');
  const rows = draw(run, LAPTOP, { opened: openGroup(gone[0]!.group) });
  expect(rows.description).toContain('B6: its log and pages are gone');
  expect(sceneTexts(rows.scene)).not.toContain('spare');
  expect(draw(run, LAPTOP, { opened: { id: 'B6' } }).model.opened?.interior).toMatchObject({
    segment: null,
  });
  expect(copiesIn(draw(run.kill('B6')), 'destroyed')).toEqual(gone);
});

it.each([
  [30, 50_000, null],
  [6, 1_000_000, { of: 'disk', index: 41 }],
] as const)(
  'marks only the %i copies that a simulated disk failure blocks',
  (count, ppm, where) => {
    const fault = { is: 'disk-failure', in: where } as const;
    const statements = [{ kind: 'system', does: 'simulate', fault, ppm, seconds: 60 }] as const;
    const run = terabyte().act({
      op: 'sql',
      session: 101,
      endpoint: 'cluster',
      statements,
      text: '',
    });
    const picture = draw(run.after(100_000));
    const blocked = picture.view.groups.flatMap(({ segments }) =>
      segments.filter(({ simulated }) => simulated),
    );
    expect(
      copiesIn(picture, 'down')
        .map(({ id }) => id)
        .sort(),
    ).toEqual(blocked.map(({ id }) => id).sort());
    expect(picture.description).toMatch(new RegExp(`${count} copies of [^.]* are out of reach`));
    const failedIn = (drawn: Drawn) =>
      nodesOf(drawn).flatMap(({ id, health }) => (health === 'up' ? [] : id));
    expect(failedIn(picture)).toEqual([]);
    for (const { group } of picture.model.volume!.copies.get(blocked[0]!.host)!)
      expect(failedIn(draw(run, LAPTOP, { opened: openGroup(group) })).sort()).toEqual(
        blocked.flatMap((each) => (each.group === group ? each.host : [])).sort(),
      );
  },
);

it('marks a copy with a corrupt page, and no other on its node', () => {
  const run = terabyte().until('commit-returned');
  const { segments, firstPage: page } = draw(run).view.groups[41]!;
  const picture = draw(run.act({ op: 'corrupt', target: segments[0]!.id, page }).after(100));
  expect(copiesIn(picture, 'corrupted').map(({ id }) => id)).toEqual([segments[0]!.id]);
});

it('calls no copy of a new group destroyed', () => {
  const run = terabyte().until('commit-returned').act({ op: 'grow' });
  while (run.source().view.groups.length === 100) run.step();
  expect(copiesIn(draw(run), 'destroyed')).toEqual([]);
});

it('names the drawn squares in the key before any others', () => {
  const run = terabyte().to(100_000).kill('B6').to(870_000);
  const keyOf = ({ scene }: Drawn) =>
    sceneItems(scene).flatMap(({ id }) => /^headings\.key-(.*)-name/.exec(id)?.[1] ?? []);
  expect(keyOf(draw(run, PHONE))).toEqual(['idle', 'down', 'durable']);
  expect(keyOf(draw(run))).toEqual(['idle', 'down', 'awaited', 'pending', 'durable']);
});

it('names a write’s squares in the key while the volume grows', () => {
  const run = terabyte().until('commit-returned').act({ op: 'grow' });
  while (run.source().view.groups.length === 100) run.step();
  const { scene } = draw(run, LAPTOP, { subject: { parts: ['new-group:100'], label: '' } });
  expect(sceneItems(scene).map(({ id }) => id)).toContain('headings.key-durable-name');
});

it('keeps a tile’s menu off its neighbors', () => {
  const { hitTargets, boxes } = draw(terabyte().until('commit-returned'));
  const menus = hitTargets.filter(({ menuOf }) => menuOf?.kind === 'node');
  expect(menus).toHaveLength(48);
  for (const menu of menus) expect(encloses(boxes[menu.menuOf!.id]!, menu)).toBe(true);
});

it('opens a node in one of its groups, and counts all its segments', () => {
  const picture = draw(terabyte().until('commit-returned'), LAPTOP, { opened: { id: 'A5' } });
  const count = picture.view.hosts.find(({ id }) => id === 'A5')!.segments.length;
  expect(picture.openedDescription!()).toContain(`${count} copies`);
  expect(picture.openedDescription!()).toContain(`protection group ${picture.model.count!.group} `);
});

it('opens a group as six rows, with a way back', () => {
  const run = terabyte().until('commit-returned');
  const picture = draw(run, LAPTOP, { opened: openGroup(41) });
  expect([...picture.layout.nodes.keys()].sort()).toEqual(hostsOf(picture, 41));
  expect(sceneTexts(picture.scene)).toContain('Back to all 48 nodes');
  expect(picture.hitTargets.filter(({ opens }) => opens === null)).toHaveLength(1);
  // A link may name a group that the run does not have yet.
  expect(draw(run, LAPTOP, { opened: openGroup(120) }).layout.nodes.size).toBe(48);
});

it.each([5, 7, 33, 100])('fits %i nodes per zone, in any size', (hostsPerZone) => {
  const run = terabyte({ hostsPerZone }).until('commit-returned');
  for (const viewport of [LAPTOP, PHONE, clusterViewportIn({ widthPx: 320, heightPx: 180 })]) {
    const { layout, scene } = draw(run, viewport);
    expect(layout.nodes.size).toBe(3 * hostsPerZone);
    for (const { box } of layout.nodes.values()) expect(encloses(layout.bands, box)).toBe(true);
    expect(sceneItems(scene).flatMap(Object.values).flat()).not.toContain(Number.NaN);
  }
});
