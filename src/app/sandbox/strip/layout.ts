/** Lays out the strip's rows as plain data. Positions are in pixels from the start of the axis. */
import { sort } from 'd3-array';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { isRed, type Piece, piecesOf } from '../../../analysis/account/clients/pieces.ts';
import type { Phase, PhaseKind } from '../../../analysis/failover/phases.ts';
import type { Micros, Position } from '../../../sim/engine/time.ts';
import type { StripAxis } from './axis.ts';
import { entryLabel, inOneLine, isLeftOut, type Requests, stretchLabels } from './strip-text.ts';

export interface StripSpace extends Pick<StripAxis, 'axis'>, Partial<Omit<StripAxis, 'axis'>> {
  readonly widthPx: number;
  /** A narrow strip has no labels beside its marks. */
  readonly isNarrow: boolean;
  measure(text: string): number;
}

type MarkKind = 'action' | 'left-out' | 'scheduled' | 'aurora';

export interface Box {
  readonly kind:
    | MarkKind
    | Piece['kind']
    | PhaseKind
    | 'phase-name'
    | 'stem'
    | 'label'
    | 'outage-label'
    | 'failed'
    | 'widened'
    | 'write'
    | 'held-write'
    | 'open-write'
    | 'read'
    | 'open-read'
    | 'commit'
    | 'slow-commit';
  readonly left: number;
  readonly right: number;
  readonly text: string;
}

export interface Mark extends Box {
  readonly entries: readonly AccountEntry[];
}

const BADGE_PX = 16;
const GAP_PX = 4;
/** A badge may stand this far from its time. Beyond that, it joins its neighbor. */
const MAX_SHIFT_PX = 20;
const MAX_STEMS = 3;
const MIN_OUTAGE_PX = 3;

export const xOf = ({ axis, widthPx }: Pick<StripSpace, 'axis' | 'widthPx'>, us: Micros): number =>
  Math.round(axis(us) * widthPx);

export const widthOf = ({ measure }: StripSpace, text: string): number =>
  Math.ceil(Math.max(...text.split('\n').map(measure))) + GAP_PX;

/** Returns the part of a box that its centered text takes. */
export function textBoxOf(space: StripSpace, box: Box, paddingPx = 0): Box {
  const marginPx = (box.right - box.left - widthOf(space, box.text)) / 2 - paddingPx;
  return { ...box, left: box.left + marginPx, right: box.right - marginPx };
}

export const firstThatFits = (
  space: StripSpace,
  texts: readonly string[],
  widthPx: number,
): string => texts.find((text) => widthOf(space, text) <= widthPx) ?? '';

export const overlap = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right;

export const isFree = (space: StripSpace, box: Box, taken: readonly Box[]): boolean =>
  box.left >= 0 && box.right <= space.widthPx && !taken.some((other) => overlap(box, other));

function markKind(entry: AccountEntry): MarkKind {
  if (!entry.action) return 'aurora';
  return isLeftOut(entry) ? 'left-out' : entry.isAhead ? 'scheduled' : 'action';
}

function markAt(space: StripSpace, left: number, entries: readonly AccountEntry[]): Mark {
  const text = [...new Set([entries[0], entries.at(-1)].map((each) => each?.action?.number))].join(
    '–',
  );
  const [kind = 'action', otherKind] = new Set(entries.map(markKind));
  const right = left + (text.length > 1 ? widthOf(space, text) + 2 * GAP_PX : BADGE_PX);
  return { kind: otherKind ? 'action' : kind, left, right, text, entries };
}

function maxShiftPx(entry: AccountEntry, neighbor: Mark): number {
  if ([entry, ...neighbor.entries].some(({ action }) => action?.status === 'chosen'))
    return Infinity;
  return neighbor.kind === markKind(entry) ? GAP_PX : MAX_SHIFT_PX;
}

/** Gives each action a numbered badge, or a shared one such as “4–9”. Aurora's events fill the gaps. */
export function placeMarks(space: StripSpace, entries: readonly AccountEntry[]): readonly Mark[] {
  const marks: Mark[] = [];
  const leftOf = ({ at }: AccountEntry): number => xOf(space, at.timeUs) - BADGE_PX / 2;
  for (const entry of entries.filter(({ action }) => action)) {
    const last = marks.at(-1);
    const left = Math.max(leftOf(entry), (last?.right ?? -Infinity) + 1);
    if (last && left - leftOf(entry) > maxShiftPx(entry, last))
      marks.splice(-1, 1, markAt(space, last.left, [...last.entries, entry]));
    else marks.push(markAt(space, left, [entry]));
  }
  for (const entry of entries.filter(({ action }) => !action)) {
    const mark = markAt(space, leftOf(entry), [entry]);
    if (!marks.some((other) => overlap(mark, other))) marks.push(mark);
  }
  return sort(marks, ({ left }) => left);
}

/** Returns the label of the selected action, after its mark or else before it, if there is room. */
function selectedLabel(space: StripSpace, marks: readonly Mark[], selected?: AccountEntry) {
  const mark = selected && marks.find(({ entries }) => entries.includes(selected));
  if (!mark) return [];
  const texts = [
    ...(space.isNarrow ? [] : [entryLabel(selected)]),
    ...(isLeftOut(selected) ? ['left out'] : []),
  ];
  const places = texts.flatMap((text) => {
    const px = widthOf(space, text);
    return [mark.right, mark.left - px].map(
      (left): Box => ({ kind: 'label', left, right: left + px, text }),
    );
  });
  return places.find((place) => isFree(space, place, marks)) ?? [];
}

/** Adds stems at the entries' exact times. The list and the tooltip name the actions that have no label. */
export function layOutMarks(
  space: StripSpace,
  marks: readonly Mark[],
  selected?: AccountEntry,
): readonly Box[] {
  const stemsOf = ({ entries }: Mark): Box[] =>
    (entries.length > MAX_STEMS ? entries.slice(0, 1) : entries)
      .map(({ at }) => xOf(space, at.timeUs))
      .map((x) => ({ kind: 'stem', left: x, right: x, text: '' }));
  return [
    ...marks.map((mark) => [...stemsOf(mark), mark]),
    selectedLabel(space, marks, selected),
  ].flat();
}

interface LaneOptions {
  readonly requests: Requests;
  /** True if the lane has room for two lines of text. */
  readonly isTall: boolean;
  /** True if a lane of reads has a dot for each answer, as a lane of writes always has. */
  readonly hasDots?: boolean;
  /** An outage leaves its labels to these. */
  readonly phases?: readonly Phase[];
  /** Where a stretch that still lasts is drawn to. */
  readonly untilUs: Micros;
}

const isOutage = (piece: Piece): boolean =>
  piece.kind === 'stopped' || (piece.isOpen && isRed(piece));

const hasPhases = (piece: Piece, { phases = [] }: LaneOptions): boolean =>
  isRed(piece) && phases.some(({ fromUs, toUs }) => fromUs <= piece.toUs && piece.fromUs <= toUs);

function stretchBox(space: StripSpace, stretch: Piece, options: LaneOptions) {
  const { requests, isTall, untilUs } = options;
  const { kind, fromUs, toUs, isOpen } = stretch;
  const left = xOf(space, fromUs);
  const minPx = isOutage(stretch) || kind === 'slower' ? MIN_OUTAGE_PX : 0;
  const right = Math.max(xOf(space, isOpen ? untilUs : toUs), left + minPx);
  const labels = hasPhases(stretch, options) ? [] : stretchLabels(stretch, requests);
  const texts = labels.flatMap((label) => (isTall ? [inOneLine(label), label] : inOneLine(label)));
  return { kind, left, right, text: firstThatFits(space, texts, right - left - GAP_PX), stretch };
}

type StretchBox = ReturnType<typeof stretchBox>;

/** An idle time between dots is not an event. In a lane without dots, only the color shows a success. */
function calmed(piece: Piece, { requests, hasDots = requests === 'writes' }: LaneOptions): Piece {
  const isIdle = hasDots && piece.kind === 'none' && !piece.waitsForLock && !piece.onlyFails;
  return isIdle || piece.kind === 'few' ? { ...piece, kind: 'normal' } : piece;
}

/** Returns one stretch for two that look alike. Each outage and each slowdown keeps its own figure. */
const joinStretches = (a: Piece, b: Piece): Piece | null =>
  a.kind === b.kind && a.onlyFails === b.onlyFails && a.kind !== 'stopped' && a.kind !== 'slower'
    ? { ...b, fromUs: a.fromUs }
    : null;

/** Returns the places for a label with an arrow, before and after a box. */
export function labelPlaces(
  space: StripSpace,
  { left, right }: Box,
  text: string,
): readonly [before: Box, after: Box] {
  const px = widthOf(space, `${text} →`) + 2 * GAP_PX;
  return [
    { kind: 'outage-label', left: left - px, right: left, text: `${text} →` },
    { kind: 'outage-label', left: right, right: right + px, text: `← ${text}` },
  ];
}

/** Labels from the side the outages that are too narrow for their figures, the longest first. */
function placeSideLabels(
  space: StripSpace,
  all: readonly StretchBox[],
  options: LaneOptions,
): Box[] {
  const labels: Box[] = [];
  const outages = all.filter(({ stretch }) => isOutage(stretch));
  const byLength = sort(outages, ({ stretch }) => stretch.fromUs - stretch.toUs);
  for (const box of byLength.filter(({ text, stretch }) => !text && !hasPhases(stretch, options))) {
    const text = inOneLine(stretchLabels(box.stretch, options.requests).at(-2) ?? '');
    const places = labelPlaces(space, box, text);
    const taken = [...outages.filter((each) => each !== box), ...labels];
    const label =
      places.find((place) => isFree(space, place, taken)) ??
      // In a crowd, the first label may lie across the others.
      places.find((place) => box === byLength[0] && isFree(space, place, []));
    if (label) labels.push(label);
  }
  return labels;
}

/** Neighbors without room for their labels are joined, and an outage's label displaces any other. */
export function layOutLane(
  space: StripSpace,
  stretches: readonly Stretch[],
  options: LaneOptions,
): readonly Box[] {
  const boxes: StretchBox[] = [];
  for (const stretch of piecesOf(stretches).map((each) => calmed(each, options))) {
    const [last, box] = [boxes.at(-1), stretchBox(space, stretch, options)];
    const joined = last && !last.text && !box.text && joinStretches(last.stretch, stretch);
    if (joined) boxes.splice(-1, 1, stretchBox(space, joined, options));
    else if (box.right > box.left) boxes.push(box);
  }
  const labels = placeSideLabels(space, boxes, options);
  const isCovered = (box: Box): boolean => !isFree(space, textBoxOf(space, box), labels);
  return [...boxes.map((box) => (isCovered(box) ? { ...box, text: '' } : box)), ...labels];
}

/** Marks each failed read. The marks of neighbors are joined. */
export function layOutFailures(space: StripSpace, failures: readonly Position[]): readonly Box[] {
  const marks: Box[] = [];
  for (const { timeUs } of failures) {
    const left = xOf(space, timeUs) - 1;
    const joined = left <= (marks.at(-1)?.right ?? -Infinity) ? marks.pop() : undefined;
    marks.push({
      kind: 'failed',
      left: joined?.left ?? left,
      right: left + MIN_OUTAGE_PX,
      text: '',
    });
  }
  return marks;
}
