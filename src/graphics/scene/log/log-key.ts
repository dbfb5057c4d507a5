/** Names the kinds of marks that are in view, below the picture. */

import type { LogMark } from '../../../analysis/log/model.ts';
import { rect } from '../drawing/geometry.ts';
import { type Block, drawBlock } from './blocks.ts';
import { blockOf } from './draw-runs.ts';
import type { LogLayout } from './log-layout.ts';
import { stopFootnotes } from './log-text.ts';
import { hatchKey, type KeyEntry, MTR_END_KEY, recordKey, sclKey } from './mark-legend.ts';
import { drawAckBadge } from './record-marks.ts';

const BLOCK_NAMES: readonly (readonly [Block, string, string?])[] = [
  ['older', 'older records: details gone', 'older: no details'],
  ['durable', 'durable records'],
  ['fetched', 'fetched from peers', 'fetched'],
  ['missed', 'missed'],
  ['annulled', 'annulled'],
  ['pending', 'not durable yet'],
  ['arriving', 'on its way'],
];

export function fittedKey({ runs, stretches, isPhone }: LogLayout): readonly KeyEntry[] {
  const blocks = runs.flat().map((run) => {
    const stretch = stretches[run.from];
    return stretch && blockOf(run, stretch);
  });
  const entries = BLOCK_NAMES.filter(([block]) => blocks.includes(block)).map(
    ([block, long, short = long]): KeyEntry => ({
      name: isPhone ? short : long,
      draw: (pen, { x, y }) => drawBlock(pen, 'mark', block, rect(x - 7, y - 5, 14, 10)),
    }),
  );
  if (stretches.some(({ kind }) => kind === 'skipped'))
    entries.push(hatchKey('skipped, in case the old writer used them', 10, 0));
  return entries;
}

/** These come first, so that a figure's caveat is never the entry that does not fit. */
export const footnoteKey = (layout: LogLayout): readonly KeyEntry[] =>
  stopFootnotes(layout).map((name) => ({ name }));

const MARK_NAMES: readonly (readonly [LogMark, string])[] = [
  ['earlier', 'acked by all'],
  ['collected', 'merged into its page'],
  ['gossiped', 'fetched'],
  ['missing', 'missed'],
  ['truncated', 'annulled'],
  ['annulled', 'annulled, still stored'],
  ['durable', 'durable'],
  ['beyond gap', 'after a gap'],
  ['pending', 'not durable yet'],
];

export function recordsKey(
  { isPhone }: LogLayout,
  marks: readonly (readonly LogMark[])[],
): readonly KeyEntry[] {
  const has = (mark: LogMark): boolean => marks.some((row) => row.includes(mark));
  const ack: KeyEntry = {
    name: 'acked',
    draw: (pen, { x, y }) => drawAckBadge(pen, 'mark', x, y, 4),
  };
  return [
    sclKey(isPhone ? 'SCL' : 'no gap up to here (SCL)'),
    MTR_END_KEY,
    ...MARK_NAMES.filter(([mark]) => has(mark)).map(([mark, name]) =>
      recordKey(mark, name, 10, 14),
    ),
    ...(has('pending') ? [ack] : []),
  ];
}
