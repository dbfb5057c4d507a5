/** Lays out the strip's rows as plain data. Positions are in pixels from the start of the axis. */
import { greatest, pairs, sort } from 'd3-array';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { formatSpan } from '../../../analysis/account/words/duration.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Axis } from './axis.ts';
import { isRed, type Piece, piecesOf } from './pieces.ts';
import { entryLabel, inOneLine, isLeftOut, type Requests, stretchLabels } from './strip-text.ts';

export interface StripSpace {
  readonly axis: Axis;
  readonly widthPx: number;
  /** A narrow strip has no labels beside its marks, and no times on its ruler. */
  readonly isNarrow: boolean;
  measure(text: string): number;
}

type MarkKind = 'action' | 'left-out' | 'scheduled' | 'aurora';

export interface Box {
  readonly kind:
    | MarkKind
    | Piece['kind']
    | 'stem'
    | 'label'
    | 'outage-label'
    | 'time'
    | 'compressed';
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
/** Zigzags that are closer than this are drawn as one. */
const ZIGZAG_GAP_PX = 16;
/** The handle's grip covers this much of the ruler on each side. */
export const GRIP_PX = 8;

const xOf = ({ axis, widthPx }: StripSpace, us: Micros): number =>
  Math.round(axis.scale(us) * widthPx);

const widthOf = ({ measure }: StripSpace, text: string): number =>
  Math.ceil(Math.max(...text.split('\n').map(measure))) + GAP_PX;

const firstThatFits = (space: StripSpace, texts: readonly string[], widthPx: number): string =>
  texts.find((text) => widthOf(space, text) <= widthPx) ?? '';

const overlap = (a: Box, b: Box): boolean => a.left < b.right && b.left < a.right;

const isFree = (space: StripSpace, box: Box, taken: readonly Box[]): boolean =>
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

/** Adds stems at the entries' exact times, and a label after each mark that has room for one. */
export function layOutMarks(space: StripSpace, marks: readonly Mark[]): readonly Box[] {
  return marks.flatMap((mark, k) => {
    const { entries, kind, right } = mark;
    const stems = (entries.length > MAX_STEMS ? entries.slice(0, 1) : entries)
      .map(({ at }) => xOf(space, at.timeUs))
      .map((x): Box => ({ kind: 'stem', left: x, right: x, text: '' }));
    const texts = space.isNarrow ? [] : [entries.map(entryLabel).join(', ')];
    if (kind === 'left-out' || kind === 'scheduled') texts.push(kind.replace('-', ' '));
    const text = firstThatFits(space, texts, (marks[k + 1]?.left ?? space.widthPx) - right);
    const label: Box = { kind: 'label', left: right, right: right + widthOf(space, text), text };
    return text ? [...stems, mark, label] : [...stems, mark];
  });
}

interface LaneOptions {
  readonly requests: Requests;
  /** True if the lane has room for two lines of text. */
  readonly isTall: boolean;
  /** Where a stretch that still lasts is drawn to. */
  readonly untilUs: Micros;
}

const needsLabel = (piece: Piece): boolean =>
  piece.kind === 'stopped' || (piece.isOpen && isRed(piece));

function stretchBox(space: StripSpace, stretch: Piece, { requests, isTall, untilUs }: LaneOptions) {
  const { kind, fromUs, toUs, isOpen } = stretch;
  const left = xOf(space, fromUs);
  const minPx = needsLabel(stretch) ? MIN_OUTAGE_PX : 0;
  const right = Math.max(xOf(space, isOpen ? untilUs : toUs), left + minPx);
  const wraps = isTall && !(space.isNarrow && kind === 'normal');
  const texts = stretchLabels(stretch, requests).flatMap((label) =>
    wraps ? [inOneLine(label), label] : inOneLine(label),
  );
  return { kind, left, right, text: firstThatFits(space, texts, right - left - GAP_PX), stretch };
}

type StretchBox = ReturnType<typeof stretchBox>;

/** Returns one stretch for two that look alike. It has no median, because medians do not add up. */
function joinStretches(a: Piece, b: Piece): Piece | null {
  const isGreen = [a, b].every(({ kind }) => kind === 'normal' || kind === 'few');
  if (!isGreen && (a.kind !== b.kind || a.kind === 'stopped')) return null;
  const kind = a.kind === b.kind ? a.kind : 'few';
  return { ...b, kind, fromUs: a.fromUs, count: a.count + b.count, medianWaitUs: null };
}

/** Labels the outages that are too narrow for their lengths from the side, the longest first. */
function placeOutageLabels(
  space: StripSpace,
  outages: readonly StretchBox[],
  requests: Requests,
): Box[] {
  const labels: Box[] = [];
  const byLength = sort(outages, ({ stretch }) => stretch.fromUs - stretch.toUs);
  for (const outage of byLength.filter(({ text }) => !text)) {
    const text = inOneLine(stretchLabels(outage.stretch, requests)[1] ?? '');
    const widthPx = widthOf(space, `${text} →`) + 2 * GAP_PX;
    const kind = 'outage-label';
    const places: Box[] = [
      { kind, left: outage.left - widthPx, right: outage.left, text: `${text} →` },
      { kind, left: outage.right, right: outage.right + widthPx, text: `← ${text}` },
    ];
    const label =
      places.find((place) => isFree(space, place, [...outages, ...labels])) ??
      // In a crowd, the longest outage's label may lie across the others.
      places.find((place) => outage === byLength[0] && isFree(space, place, []));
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
  for (const stretch of piecesOf(stretches)) {
    const [last, box] = [boxes.at(-1), stretchBox(space, stretch, options)];
    const joined = last && !last.text && !box.text && joinStretches(last.stretch, stretch);
    if (joined) boxes.splice(-1, 1, stretchBox(space, joined, options));
    else if (box.right > box.left) boxes.push(box);
  }
  const labels = placeOutageLabels(
    space,
    boxes.filter(({ stretch }) => needsLabel(stretch)),
    options.requests,
  );
  const isCovered = (box: Box): boolean => {
    const marginPx = (box.right - box.left - widthOf(space, box.text)) / 2;
    return !isFree(
      space,
      { ...box, left: box.left + marginPx, right: box.right - marginPx },
      labels,
    );
  };
  return [...boxes.map((box) => (isCovered(box) ? { ...box, text: '' } : box)), ...labels];
}

function placeZigzags(space: StripSpace): readonly Box[] {
  if (space.axis.isByEvents)
    return [{ kind: 'compressed', left: 0, right: space.widthPx, text: '' }];
  const zigzags: Box[] = [];
  for (const [fromUs, toUs] of space.axis.compressed) {
    const [left, right] = [xOf(space, fromUs), xOf(space, toUs)];
    const joined =
      left - (zigzags.at(-1)?.right ?? -Infinity) < ZIGZAG_GAP_PX ? zigzags.pop() : null;
    zigzags.push({ kind: 'compressed', left: joined?.left ?? left, right, text: '' });
  }
  return zigzags;
}

/** Returns a zigzag's label and its center. A label that would hide the zigzag points at it instead. */
function zigzagLabel(space: StripSpace, left: number, right: number): [text: string, x: number] {
  const texts = space.axis.isByEvents ? ['not to scale'] : ['time compressed', 'compressed'];
  const text = firstThatFits(space, texts, right - left - (space.isNarrow ? 20 : 80));
  if (text || !space.isNarrow) return [text || 'compressed', (left + right) / 2];
  const halfPx = (widthOf(space, 'time compressed →') + GAP_PX) / 2;
  return left > 2 * halfPx
    ? ['time compressed →', left - halfPx]
    : ['← time compressed', right + halfPx];
}

/** Marks the compressed spans, and prints those of `times` that have room, in the given order. */
export function layOutRuler(space: StripSpace, times: readonly Micros[]): readonly Box[] {
  const zigzags = placeZigzags(space);
  const labels: Box[] = [];
  const addLabel = (text: string, x: number): void => {
    const widthPx = widthOf(space, text) + GAP_PX;
    const left = Math.max(0, Math.min(x - widthPx / 2, space.widthPx - GRIP_PX - widthPx));
    const box: Box = { kind: 'time', left, right: left + widthPx, text };
    const padded = { ...box, left: left - 2 * GAP_PX, right: box.right + 2 * GAP_PX };
    if (labels.every((each) => each.text !== text && !overlap(each, padded))) labels.push(box);
  };
  const printed = space.isNarrow ? [] : times;
  // One label explains all of the zigzags. It stands where it displaces the fewest times.
  const stops = sort(printed.map((us) => xOf(space, us)));
  const spans = zigzags.flatMap(({ left, right }) =>
    pairs([left, ...stops.filter((x) => left < x && x < right), right]),
  );
  const widest = greatest(spans, ([left, right]) => right - left);
  if (widest) addLabel(...zigzagLabel(space, ...widest));
  for (const us of printed) addLabel(`at ${formatSpan(us)}`, xOf(space, us));
  return [...zigzags, ...labels];
}
