/** Lays out the strip's rows as plain data. Positions are in pixels from the start of the axis. */
import { sort } from 'd3-array';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { formatSpan } from '../../../analysis/account/words/duration.ts';
import type { Micros } from '../../../sim/engine/time.ts';
import type { Axis } from './axis.ts';
import { entryLabel, inOneLine, isLeftOut, type Requests, stretchLabels } from './strip-text.ts';

export interface StripSpace {
  readonly axis: Axis;
  readonly widthPx: number;
  measure(text: string): number;
}

type MarkKind = 'action' | 'left-out' | 'scheduled' | 'aurora';

export interface Box {
  readonly kind:
    | MarkKind
    | Stretch['kind']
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
/** The first label may extend above the lanes' names. */
const OVERHANG_PX = 40;
const MAX_STEMS = 3;
const MIN_OUTAGE_PX = 3;
/** Narrower stretches of one kind are drawn as one. */
const MIN_STRETCH_PX = 16;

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

/** Gives each action a numbered badge, or a shared one such as “4–9”. Aurora's events fill the gaps. */
export function placeMarks(space: StripSpace, entries: readonly AccountEntry[]): readonly Mark[] {
  const marks: Mark[] = [];
  const markAt = (left: number, kind: Box['kind'], members: readonly AccountEntry[]): Mark => {
    const numbers = [members[0], members.at(-1)].map((entry) => entry?.action?.number);
    const text = [...new Set(numbers)].join('–');
    const right = left + Math.max(BADGE_PX, widthOf(space, text) + GAP_PX);
    return { kind, left, right, text, entries: members };
  };
  const leftOf = ({ at }: AccountEntry): number => xOf(space, at.timeUs) - BADGE_PX / 2;
  for (const entry of entries.filter(({ action }) => action)) {
    const [last, kind] = [marks.at(-1), markKind(entry)];
    const shiftPx = last ? Math.max(0, last.right + 1 - leftOf(entry)) : 0;
    const isApart = [entry, last?.entries[0]].some((each) => each?.action?.status === 'chosen');
    if (last && !isApart && shiftPx > (last.kind === kind ? GAP_PX : MAX_SHIFT_PX))
      marks.splice(
        -1,
        1,
        markAt(last.left, last.kind === kind ? kind : 'action', [...last.entries, entry]),
      );
    else marks.push(markAt(leftOf(entry) + shiftPx, kind, [entry]));
  }
  for (const entry of entries.filter(({ action }) => !action)) {
    const mark = markAt(leftOf(entry), 'aurora', [entry]);
    if (!marks.some((other) => overlap(mark, other))) marks.push(mark);
  }
  return sort(marks, ({ left }) => left);
}

/** Adds a stem at each entry's exact time, and labels after the marks, or else before them. */
export function layOutMarks(space: StripSpace, marks: readonly Mark[]): readonly Box[] {
  const stems = new Set(
    marks.flatMap(({ entries }) =>
      entries
        .slice(0, entries.length > MAX_STEMS ? 1 : undefined)
        .map(({ at }) => xOf(space, at.timeUs)),
    ),
  );
  const boxes: Box[] = [...stems].map((left) => ({ kind: 'stem', left, right: left, text: '' }));
  for (const [k, { entries, ...mark }] of marks.entries()) {
    const texts = [entries.map(entryLabel).join(', ')];
    if (mark.kind === 'left-out') texts.push('left out');
    if (mark.kind === 'scheduled') texts.push('scheduled');
    const after = firstThatFits(space, texts, (marks[k + 1]?.left ?? space.widthPx) - mark.right);
    // Between two marks, a label would seem to belong to the earlier one.
    const text = after || (k === 0 ? firstThatFits(space, texts, mark.left + OVERHANG_PX) : '');
    const widthPx = widthOf(space, text);
    const left = after ? mark.right : mark.left - widthPx;
    boxes.push(mark);
    if (text) boxes.push({ kind: 'label', left, right: left + widthPx, text });
  }
  return boxes;
}

/** An outage that is too narrow for its length gets a label beside it, at the cost of other labels. */
export function layOutLane(
  space: StripSpace,
  stretches: readonly Stretch[],
  { requests, isTall, untilUs }: { requests: Requests; isTall: boolean; untilUs: Micros },
): readonly Box[] {
  const boxes: Box[] = [];
  const unlabeled: { box: Box; text: string; lengthUs: Micros }[] = [];
  for (const stretch of stretches) {
    const { kind, fromUs, toUs, isOpen } = stretch;
    const isOutage = kind === 'stopped';
    const left = xOf(space, fromUs);
    const right = Math.max(
      xOf(space, isOpen ? untilUs : toUs),
      left + (isOutage ? MIN_OUTAGE_PX : 0),
    );
    const labels = stretchLabels(stretch, requests).flatMap((label) =>
      isTall ? [inOneLine(label), label] : inOneLine(label),
    );
    const box = { kind, left, right, text: firstThatFits(space, labels, right - left - 2) };
    const last = boxes.at(-1);
    if (!isOutage && last?.kind === kind && !last.text && right - left < MIN_STRETCH_PX)
      boxes.splice(-1, 1, { ...last, right });
    else if (right > left) boxes.push(box);
    if (isOutage && !box.text)
      unlabeled.push({ box, text: labels.at(-1) ?? '', lengthUs: toUs - fromUs });
  }

  const outages = boxes.filter(({ kind }) => kind === 'stopped');
  const tags: Box[] = [];
  for (const { box, text, lengthUs } of sort(unlabeled, ({ lengthUs }) => -lengthUs)) {
    const widthPx = widthOf(space, text) + GAP_PX;
    // The handle usually stands after the outage, where it would cross the label.
    const places = [box.left - widthPx, box.right].map(
      (left): Box => ({ kind: 'outage-label', left, right: left + widthPx, text }),
    );
    const tag = places.find((place) => isFree(space, place, [...outages, ...tags]));
    if (tag) tags.push(tag);
    else if (tags.length === 0 && outages.every((each) => !each.text)) {
      // In a crowd of outages, the longest one's label has to cover some of the others.
      const text = `longest stop:${isTall ? '\n' : ' '}${formatSpan(lengthUs)}`;
      const widthPx = widthOf(space, text) + GAP_PX;
      const left = box.right + widthPx <= space.widthPx ? box.right : box.left - widthPx;
      tags.push({ kind: 'outage-label', left, right: left + widthPx, text });
    }
  }
  const isCovered = (box: Box): boolean => {
    const marginPx = (box.right - box.left - widthOf(space, box.text)) / 2;
    return !isFree(space, { ...box, left: box.left + marginPx, right: box.right - marginPx }, tags);
  };
  return [...boxes.map((box) => (isCovered(box) ? { ...box, text: '' } : box)), ...tags];
}

/** Marks the compressed spans, and prints those of `times` that have room. Earlier ones have priority. */
export function layOutRuler(space: StripSpace, times: readonly Micros[]): readonly Box[] {
  const { compressed, isByEvents } = space.axis;
  const zigzags: Box[] = [];
  for (const [fromUs, toUs] of compressed) {
    const [left, right] = [xOf(space, fromUs), xOf(space, toUs)];
    const joined = zigzags.at(-1)?.right === left ? zigzags.pop() : undefined;
    zigzags.push({ kind: 'compressed', left: joined?.left ?? left, right, text: '' });
  }
  if (isByEvents) zigzags.push({ kind: 'compressed', left: 0, right: space.widthPx, text: '' });

  const labels: Box[] = [];
  const addLabel = (text: string, x: number): void => {
    const widthPx = widthOf(space, text) + GAP_PX;
    const left = Math.max(0, Math.min(x - widthPx / 2, space.widthPx - widthPx));
    const box: Box = { kind: 'time', left, right: left + widthPx, text };
    const padded = { ...box, left: left - 2 * GAP_PX, right: box.right + 2 * GAP_PX };
    if (labels.every((each) => each.text !== text && !overlap(each, padded))) labels.push(box);
  };
  // One label explains all of the zigzags.
  const [widest] = sort(zigzags, ({ left, right }) => left - right);
  if (widest) {
    const { left, right } = widest;
    const text = firstThatFits(space, ['time compressed'], (right - left) / 2) || 'compressed';
    addLabel(isByEvents ? 'not to scale' : text, (left + right) / 2);
  }
  for (const us of times) addLabel(us === 0 ? '0' : `at ${formatSpan(us)}`, xOf(space, us));
  return [...zigzags, ...labels];
}
