/** Splits an outage into its phases. What a bar has no room for stands beside it, or above it. */

import { sort } from 'd3-array';
import {
  describePhase,
  isOfRepair,
  PHASE_NAMES,
  type Phase,
} from '../../../analysis/failover/phases.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import { formatSpan } from '../../../text/time.ts';
import {
  type Box,
  firstThatFits,
  isFree,
  labelPlaces,
  type StripSpace,
  textBoxOf,
  widthOf,
  xOf,
} from './layout.ts';

/** A recovery of a few milliseconds must show beside the handle. */
const MIN_PHASE_PX = 6;

interface PhaseBox extends Box {
  readonly phase: Phase;
}

const figureOf = ({ fromUs, toUs, label }: Phase): string => label ?? formatSpan(toUs - fromUs);
const briefLabelOf = (phase: Phase): string => describePhase({ ...phase, isOpen: false });

/** The clients' reconnection is usually brief, and then needs no label. */
const isMinor = ({ kind, isOpen }: Phase): boolean => kind === 'reconnecting' && !isOpen;

const lacksLabel = ({ text, phase }: PhaseBox): boolean => !text && !isMinor(phase);

function phaseBox(space: StripSpace, phase: Phase, untilUs: Micros): PhaseBox {
  const { kind, fromUs, toUs, isOpen } = phase;
  const [start, end] = [xOf(space, fromUs), xOf(space, isOpen ? untilUs : toUs)];
  const px = Math.max(end - start, kind === 'reconnecting' ? 0 : MIN_PHASE_PX);
  // A brief recovery grows backward, because the first commits follow it.
  const left = kind === 'recovery' ? Math.max(0, end - px) : start;
  const texts = [describePhase(phase), briefLabelOf(phase), isMinor(phase) ? '' : figureOf(phase)];
  return { kind, left, right: left + px, text: firstThatFits(space, texts, px), phase };
}

/** The time after a phase that still runs is empty, but that after a failover has its commits. */
function sideLabel(space: StripSpace, bar: PhaseBox, taken: readonly Box[]): Box | undefined {
  const [[longBefore, longAfter], [before, after]] = [
    labelPlaces(space, bar, describePhase(bar.phase)),
    labelPlaces(space, bar, figureOf(bar.phase)),
  ];
  const places = bar.phase.isOpen
    ? [longAfter, longBefore, after, before]
    : [longBefore, before, longAfter, after];
  return places.find((place) => isFree(space, place, taken));
}

/** Moves a bar's text aside, if that lets the bar also hold the label of the brief phase after it. */
function makeRoom(space: StripSpace, bar: PhaseBox, next: PhaseBox | undefined): PhaseBox[] {
  if (!bar.text || !next || !lacksLabel(next)) return [bar];
  const right = [describePhase(next.phase), figureOf(next.phase)]
    .map((text) => labelPlaces(space, next, text)[0].left)
    .find((x) => x - bar.left >= widthOf(space, bar.text));
  if (right === undefined || right >= textBoxOf(space, bar).right) return [bar];
  return [
    { ...bar, text: '' },
    { ...bar, right },
  ];
}

/** Returns the bars, each after those that it covers, and then their side labels. */
export function layOutPhases(
  space: StripSpace,
  phases: readonly Phase[],
  untilUs: Micros,
  others: readonly Box[],
): readonly PhaseBox[] {
  const whole = phases
    .map((phase) => phaseBox(space, phase, untilUs))
    .filter(({ left, right }) => left < right);
  const bars = whole.flatMap((bar, k) => makeRoom(space, bar, whole[k + 1]));
  const unlabeled = whole.filter(lacksLabel);
  const taken = [
    ...[...others, ...bars].flatMap((box) => (box.text ? textBoxOf(space, box) : [])),
    ...unlabeled,
  ];
  const labels: PhaseBox[] = [];
  for (const bar of unlabeled.toReversed()) {
    const label = sideLabel(space, bar, [...taken, ...labels]);
    if (label) labels.push({ ...label, phase: bar.phase });
  }
  return [...sort(bars, ({ left, right }) => left - right), ...labels];
}

/** Names, in the row of the marks, the phases that show only their figures. Lanes share a name. */
export function layOutPhaseNames(
  space: StripSpace,
  rows: readonly (Box | PhaseBox)[],
  marks: readonly Box[],
): readonly Box[] {
  const unnamed = rows.filter(
    (box): box is PhaseBox =>
      'phase' in box &&
      !box.phase.label &&
      !!box.text &&
      !box.text.includes(PHASE_NAMES[box.phase.kind]),
  );
  const names: Box[] = [];
  for (const { phase, left, right } of unnamed) {
    const text = PHASE_NAMES[phase.kind];
    const [px, taken] = [widthOf(space, text), [...marks, ...names]];
    if (
      names.some((each) => each.text === text && each.left <= right + px && left - px <= each.right)
    )
      continue;
    // Red would call a repair an outage.
    const kind = isOfRepair(phase) ? 'label' : 'phase-name';
    const center = (left + right - px) / 2;
    const starts = [center, ...taken.flatMap((each) => [each.right, each.left - px])];
    const name = sort(starts, (x) => Math.abs(x - center))
      .map((x): Box => ({ kind, left: x, right: x + px, text }))
      .find((box) => box.left < right && left < box.right && isFree(space, box, taken));
    if (name) names.push(name);
  }
  return names;
}
