import type { ViewTab } from '../../../app/store/views.ts';
import { CLUSTER_LOG_LEGEND } from '../../../graphics/scene/cluster/legend.ts';
import type { LegendEntry } from '../../../graphics/scene/drawing/legend.ts';
import { LOG_LEGEND } from '../../../graphics/scene/log/legend.ts';
import { SPACETIME_LEGEND } from '../../../graphics/scene/spacetime/legend.ts';
import { GLYPH_PX, GLYPH_STROKE_PX, GLYPHS, type Glyph } from './glyphs.ts';

const message = (glyph: keyof typeof GLYPHS, name: string, description: string): LegendEntry => ({
  name,
  description,
  draw(pen, { x, y }) {
    const { d, stroke, fill, fillOpacity, ...line }: Glyph = GLYPHS[glyph];
    const at = [x - GLYPH_PX / 2, y - GLYPH_PX / 2, 1] as const;
    if (fill) pen.path('fill', 'icon', d, at, { fill: pen.colors[fill], alpha: fillOpacity ?? 1 });
    const outline = { width: GLYPH_STROKE_PX, ...line, stroke: pen.colors[stroke] };
    pen.path('outline', 'icon', d, at, outline);
  },
});

const REDO = message(
  'redo',
  'Redo record',
  'amber while not yet durable; sent by the writer to each copy of a protection group',
);
const ACK = message('ack', 'Acknowledgment', 'green ring, sent back to the writer');
const PAGE = message('page', 'Page', 'sheet with a folded corner, sent back to the instance');

/** The legend of a picture that is exported from outside the workbench. */
export const LESSON_LEGEND = [REDO, ACK, PAGE];

const MESSAGE_LEGEND = [
  REDO,
  message('undo', 'Undo record', 'a redo record that rolls back one of a transaction’s changes'),
  ACK,
  message('stream', 'Redo stream', 'hollow square, sent to each read replica'),
  message('page-request', 'Page read', 'triangle, sent to one copy'),
  PAGE,
  message('gossip', 'Gossip', 'diamond on a dotted line, sent between copies'),
  message('fail', 'Lost message', 'a cross where the message was dropped'),
  message('durable', 'Durable', 'the writer’s hexagon closes when a write quorum has acknowledged'),
  message(
    'refused',
    'Rejected',
    'barred ring: the epoch is stale, or the copy cannot serve the request',
  ),
  message(
    'recovery',
    'Recovery request',
    'a hollow hexagon asks a copy for its SCL, and a filled one replies',
  ),
  message('hydration', 'Repair', 'two sheets, sent from a healthy copy to the new one'),
];

/** Explains the parts of the cluster diagram that have no legend symbol. */
const CLUSTER_LEGEND_NOTE =
  'A band is an Availability Zone, a row is a storage node’s log, and a column is an LSN, or a range of LSNs under load. A blank is another protection group’s record. The hexagon is the writer’s count of acks for the highlighted protection group (group), with one sector for each copy. A repair needs two counts. A dashed group is a tail segment, and hatching means down. The magnifier opens a machine. With many storage nodes, each is a tile, with one square for each of its copies.';

/** The legend entries of the views that draw their own symbols. */
export const LEGEND_ENTRIES_BY_VIEW: Partial<Readonly<Record<ViewTab, readonly LegendEntry[]>>> = {
  cluster: [...MESSAGE_LEGEND, ...CLUSTER_LOG_LEGEND],
  log: LOG_LEGEND,
  spacetime: SPACETIME_LEGEND,
};

/** For each view, a note that explains the parts that have no legend symbol. */
export const LEGEND_NOTES_BY_VIEW: Partial<Readonly<Record<ViewTab, string>>> = {
  cluster: CLUSTER_LEGEND_NOTE,
  log: 'These symbols appear when you zoom in to single records. Zoomed out, a dark green block is your own durable write, and the key below the picture names the other blocks.',
  spacetime:
    'Highlighted messages could have affected the write, or the item under the pointer. A break across the lanes marks skipped idle time and shows its length.',
  compare:
    'Both databases get the same writes. Where a commit is drawn as arcs, each one above the axis is a round trip to a copy, and each one below it is a hop. The commit waited for the solid arcs, but not for the dashed ones.',
  metrics:
    'A green dot is a commit, as high as its client waited. A green, amber or blue band magnifies one commit, one write under way or one read. A red line is a write that was held up, and a ring is one that still waits. Red bands are times in which no write committed. Numbers are actions, and diamonds are Aurora’s own steps.',
};
