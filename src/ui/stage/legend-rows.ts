import type { LegendEntry } from '../../scene/drawing/legend.ts';
import { FLEET_LEGEND } from '../../scene/fleet/legend.ts';
import { LOG_LEGEND } from '../../scene/log/legend.ts';
import { SPACETIME_LEGEND } from '../../scene/spacetime/legend.ts';
import type { ViewTab } from '../../store/slices/views.ts';

/** What the marks on the stage mean: on the page, in files and on paper. */
export const MARKS: readonly (readonly [glyph: string, name: string, says: string])[] = [
  ['redo', 'Redo record', 'from whoever writes to each copy of the group at hand'],
  ['undo', 'Undo record', 'redo that points back: it takes a change of a transaction back'],
  ['ack', 'Acknowledgement', 'ring, back to whoever writes'],
  ['stream', 'Log stream', 'hollow square, to each replica'],
  ['page-request', 'Page read', 'triangle, to one segment'],
  ['page', 'Page', 'sheet with a folded corner, back to its reader'],
  ['gossip', 'Gossip', 'diamond on a dotted line, between segments'],
  ['fail', 'Lost message', 'a cross where it was lost'],
  ['durable', 'Durable', 'closed hexagon: the write quorum is reached'],
  ['refused', 'Refused', 'barred ring, with its reason: an old epoch, or a copy that cannot say'],
  ['recovery', 'Recovery asks', 'hollow hexagon down, filled one back: what does this copy have?'],
  ['cancelled', 'Cancelled numbers', 'hatched block: recovery annulled them, they never come back'],
  ['joining', 'New copy', 'dotted in the group; how much there is stands at its log'],
  ['suspected', 'Suspected copy', 'dashed in the group: a successor is on its way'],
  ['hydration', 'Filling a copy', 'two sheets, from a healthy copy to the new one'],
  ['damaged', 'Damaged page', 'with its number, at the log of the copy'],
];

/** What on the stage has no mark of its own. */
const IN_WORDS =
  'A ruler is a copy’s log, earlier to later: a bar for what not everybody has yet, green once the writer knows of it, and a notch where a record is missing. The group at hand hangs from whoever writes. Hatched: without power. Three quarters closed: it opens the volume.';

/** Marks of the views that draw them themselves. */
export const DRAWN: Partial<Readonly<Record<ViewTab, readonly LegendEntry[]>>> = {
  log: LOG_LEGEND,
  spacetime: SPACETIME_LEGEND,
  fleet: FLEET_LEGEND,
};

/** What is not a mark of its own. */
export const NOTES: Partial<Readonly<Record<ViewTab, string>>> = {
  cluster: IN_WORDS,
  spacetime:
    'In ink: whatever could have affected the write, or what is pointed at. A slit across the lanes stands for idle time that was cut out; it says how much.',
  fleet:
    'Pale: whole. Ink: it lacks a copy. Red: its writes wait. The count says how many copies answer. Many groups are numbered from the middle, where the large hexagon is their sum. Stripes need room: where hexagons are too small for them, go closer. Pointing at a group counts and names its databases.',
  compare:
    'Each arc is one message and its answer, as wide as they took. Heavy: the one that decided. Dashed: nobody waited for it.',
  metrics:
    'Green: commits, as high as they waited. Amber: answers that no commit waited for; a slope is one stalled copy, whose answers end together. A ring is a commit that still waits. Lines and areas are named at their ends.',
};
