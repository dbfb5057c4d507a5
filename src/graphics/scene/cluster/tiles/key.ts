/** Names the tiles' columns, and says what the squares stand for. */
import { sum } from 'd3-array';
import type { Wordings } from '../../../../analysis/cluster/model.ts';
import type { CopyState, VolumeModel } from '../../../../analysis/cluster/tiles/volume-model.ts';
import { formatNumber } from '../../../../text/format.ts';
import { rect } from '../../drawing/geometry.ts';
import { font, type Pen } from '../../drawing/pen.ts';
import { drawInstancesHeading, titleStyle } from '../columns/headings.ts';
import type { ClusterLayout } from '../layout/types.ts';
import { drawPicked, drawSquare } from './squares.ts';

interface KeyEntry {
  readonly mark: CopyState | 'picked' | null;
  readonly wordings: Wordings;
  /** True if no square has this mark now. It is named only where all the entries fit. */
  readonly isAbsent?: boolean;
}

const COPY_ENTRY: KeyEntry = {
  mark: 'idle',
  wordings: ['one copy of a 10 GB protection group', 'one copy of 10 GB', '10 GB'],
};

const COUNT_ENTRY: KeyEntry = {
  mark: null,
  wordings: ['each with its number of 10 GB copies', 'and their 10 GB copies', 'and copies'],
};

/** The gravest mark in the picture comes first, because a phone has space for few. */
const STATE_WORDINGS: readonly (readonly [CopyState, Wordings])[] = [
  ['source', ['copied from', 'source']],
  ['target', ['copied to', 'target']],
  ['no quorum', ['its group has no write quorum', 'no write quorum']],
  ['behind', ['catching up']],
  // A group that was added while a node was down never had data there.
  ['destroyed', ['no data']],
  ['corrupted', ['corrupted']],
  ['down', ['out of reach']],
  ['rebuilt', ['just rebuilt', 'rebuilt']],
  ['new', ['a new group’s copy', 'new']],
];

/** These change with every write, so the key keeps all three if it can, and then stands still. */
const WRITE_ENTRIES: readonly KeyEntry[] = [
  { mark: 'awaited', wordings: ['write on its way', 'on its way'] },
  { mark: 'pending', wordings: ['on disk'] },
  { mark: 'durable', wordings: ['durable'] },
];

export function keyEntries(volume: VolumeModel): readonly KeyEntry[] {
  const { copies, pickedGroup, writtenGroup, landedGroup } = volume;
  const states = new Set<KeyEntry['mark']>();
  for (const list of copies.values()) for (const { state } of list) states.add(state);
  const entries: KeyEntry[] = STATE_WORDINGS.flatMap(([mark, wordings]) =>
    states.has(mark) ? { mark, wordings } : [],
  );
  if (pickedGroup !== null) entries.unshift({ mark: 'picked', wordings: [`group ${pickedGroup}`] });
  // A growth plays too fast for a write's earlier states to be seen.
  if (landedGroup !== null) entries.push({ mark: 'durable', wordings: ['latest write', 'write'] });
  if (writtenGroup === null || landedGroup !== null) return entries;
  return [
    ...entries,
    ...WRITE_ENTRIES.map((entry) => ({ ...entry, isAbsent: !states.has(entry.mark) })),
  ];
}

/** Draws as many entries as fit between `x` and `endX`. The first gives up words for the others. */
function drawEntries(pen: Pen, all: readonly KeyEntry[], x: number, endX: number, y: number) {
  const face = font(endX - x < 300 ? 12 : 13);
  const shortestPx = ({ wordings }: KeyEntry) => pen.widthOf(wordings.at(-1) ?? '', face) + 26;
  // The last entry needs no gap after it.
  const isCrowded = sum(all, shortestPx) - 12 > endX - x;
  const entries = isCrowded
    ? all.flatMap((each) => (each.isAbsent ? [] : { ...each, wordings: each.wordings.slice(-1) }))
    : all;
  for (const [k, { mark, wordings }] of entries.entries()) {
    const laterPx = isCrowded ? 0 : sum(entries.slice(k + 1), shortestPx);
    const text = pen.fit(wordings, face, endX - x - 14 - laterPx);
    if (!text) return;
    const box = rect(x, y - 9, 9, 9);
    if (mark === 'picked') drawPicked(pen, 'key-picked', box, 'idle');
    else if (mark) drawSquare(pen, `key-${mark}`, mark, box);
    else x -= 20;
    x += 26 + pen.text(`key-${mark}-name`, text, x + 14, y, { face });
  }
}

export function drawKey(
  pen: Pen,
  entries: readonly KeyEntry[],
  layout: ClusterLayout,
  { hasClient, isCounted }: { readonly hasClient: boolean; readonly isCounted: boolean },
): void {
  const { bands, nodeX, nodeW, isNarrow, hasUpperLine, nodes } = layout;
  const [y, endX] = [bands.y - 8, nodeX + nodeW];
  drawInstancesHeading(pen, hasClient, layout);
  // On a phone, the client's statement and status take the left of both lines.
  const hasTwoLines = isNarrow && hasUpperLine;
  const titleY = hasTwoLines ? y - 16 : y;
  const title = `${formatNumber(nodes.size)} ${isNarrow ? 'nodes' : 'storage nodes'}`;
  const x = nodeX + 14 + pen.text('storage', title, nodeX + 2, titleY, titleStyle(pen, layout));
  const first = isCounted ? COUNT_ENTRY : COPY_ENTRY;
  drawEntries(pen, hasTwoLines ? [first] : [first, ...entries], x, endX, titleY);
  if (hasTwoLines) drawEntries(pen, entries, nodeX + 2, endX, y);
}
