import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import type { ClusterOptions, ClusterSource } from '../../../analysis/cluster/options.ts';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { DEMONSTRATIONS } from '../../../scenario/demonstrations/demonstrations.ts';
import { PRESETS } from '../../../scenario/presets.ts';
import type { TextItem } from '../drawing/display-list.ts';
import { encloses, insetRect, overlaps } from '../drawing/geometry.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, textBounds, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { type ClusterPicture, createClusterRenderer } from './cluster-picture.ts';
import { clusterViewportIn } from './viewport.ts';

/** The picture's size on the first screen at 1440 × 900, 1280 × 720 and 390 × 844, and in a small embed. */
const PAGE_SIZES = [
  { widthPx: 1_440, heightPx: 620 },
  { widthPx: 1_280, heightPx: 470 },
  { widthPx: 390, heightPx: 540 },
  { widthPx: 400, heightPx: 260 },
];
const WORKBENCH: ClusterOptions = {
  show: ['axis', 'segments', 'services', 'vcl', 'background messages'],
};
const SCREENS = [
  ...PAGE_SIZES.map((size) => ({ size, options: {} })),
  ...VIEWPORT_SIZES.map((size) => ({ size, options: WORKBENCH })),
  { size: { widthPx: 1_280, heightPx: 530, isPresenting: true }, options: {} },
];

function findProblems({ scene, boxes, hitTargets }: ClusterPicture): readonly string[] {
  const texts = sceneItems(scene).filter((item): item is TextItem => item.kind === 'text');
  const leavesItsBox = (text: TextItem): boolean => {
    const box = boxes[text.of ?? ''];
    return (
      box !== undefined && text.of !== 'group' && !encloses(insetRect(box, -1), textBounds(text))
    );
  };
  const kills = hitTargets.filter(({ action }) => action);
  return [
    ...findIllegibleTexts(scene),
    ...texts.filter(leavesItsBox).map(({ text, of }) => `"${text}" leaves ${of}`),
    ...texts.filter(({ size }) => size < 12).map(({ text }) => `"${text}" is too small`),
    ...kills.flatMap((a, k) =>
      kills
        .slice(k + 1)
        .filter((b) => overlaps(a, b) && a.id !== `body:${b.id}`)
        .map((b) => `${a.id} covers ${b.id}`),
    ),
  ];
}

function problemsAt(source: ClusterSource, extra: ClusterOptions = {}): readonly string[] {
  const display = {
    theme: 'light',
    shownUs: source.view.timeUs,
    rateUs: 500,
    reducedMotion: false,
  } as const;
  return SCREENS.flatMap(({ size, options }) => {
    const model = deriveClusterModel(source, { ...options, ...extra });
    const picture = createClusterRenderer(estimateTextWidth)(
      model,
      clusterViewportIn(size),
      display,
    );
    const where = `${size.widthPx}×${size.heightPx} at ${source.view.timeUs} µs ${extra.opened?.id ?? ''}`;
    return findProblems(picture).map((problem) => `${where}: ${problem}`);
  });
}

describe('no label overlaps another or leaves its box', () => {
  const ids = new Set(
    [...PRESETS, ...DEMONSTRATIONS.map(({ scenario }) => scenario)].map(({ id }) => id),
  );

  it.each([...ids])('in %s, closed and opened', (id) => {
    const run = RunSource.preset(id);
    const problems = [0, 3_300, 350].flatMap((us) => problemsAt(run.after(us).source()));
    const source = run.source();
    for (const machine of [
      source.group.segments[2]?.host,
      ...source.view.instances.slice(0, 2).map((each) => each.id),
    ])
      problems.push(...problemsAt(source, { opened: { id: machine ?? '' } }));
    expect(problems).toEqual([]);
  });

  it.each([
    ['crash-recovery', ['recovery-answered', 'recovery-points', 'volume-opened']],
    ['failover', ['recovery-answered', 'recovery-points', 'volume-opened']],
  ] as const)('during the recovery of %s', (id, notes) => {
    const run = RunSource.fromStart(id);
    expect(notes.flatMap((note) => problemsAt(run.until(note).source()))).toEqual([]);
  });
});
