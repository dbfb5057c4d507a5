/** The captions of the phases in which a cluster that has a writer heals. */

import { hostOf } from '../../../lessons/stepping/step-moment.ts';
import type { SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { formatNodesWithVerb } from '../../../status/components/node-names.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { formatNumber, plural } from '../../../text/format.ts';
import type { HealingPhase } from '../healing/healing-phase.ts';
import { type CaptionContext, type LandingCaption, makeCaption } from './caption-parts.ts';

function gapsCaption({ group }: CaptionContext, ids: readonly SegmentId[], writeStatus: string) {
  const behind = group.segments.filter(({ id }) => ids.includes(id));
  const hasGap = behind.some(({ scl }) => scl < group.tail);
  const asks = plural(ids.length, 'It asks', 'Each asks');
  return makeCaption(
    'cluster.catching-up',
    { up: behind.map(({ host }) => host) },
    `${formatNodesWithVerb(behind.map(({ host }) => host))} catching up by gossip.`,
    `${asks} a peer for ${hasGap ? 'the' : 'any'} redo records that it missed. ${writeStatus}`,
  );
}

function fillingCaption(
  { group }: CaptionContext,
  { segment, peer, hasPages }: Extract<HealingPhase, { kind: 'filling' }>,
) {
  const [from, to] = [hostOf(group, peer), hostOf(group, segment)];
  return makeCaption(
    'cluster.gossip-sent',
    { gossipSent: { from, to } },
    `${from} sends ${to} the ${hasPages ? 'changes' : 'redo records'} that it missed.`,
    hasPages
      ? `${from} has applied the older records to its pages, so it sends the pages.`
      : 'Storage nodes repair each other, without the writer.',
  );
}

/** `writeStatus` is a sentence that says whether writes continue. */
export function catchUpCaption(
  context: CaptionContext,
  writeStatus: string,
): LandingCaption | null {
  const { healing } = context;
  switch (healing?.kind) {
    case 'gaps':
      return gapsCaption(context, healing.segments, writeStatus);
    case 'filling':
      return fillingCaption(context, healing);
    case 'filled':
      return makeCaption(
        'cluster.gap-filled',
        { hasFilledGap: true },
        'Gossip has filled the gap.',
        'The copied records are on disk, and an ack tells the writer.',
      );
    case 'resumed':
      return makeCaption(
        'cluster.writes-resume',
        { canWrite: true },
        'The write quorum is back: writes resume.',
        `The waiting write has committed, after about ${formatNumber(Math.round(healing.waitedUs / 1_000))} ms.`,
      );
    default:
      return null;
  }
}

/** Returns the caption for a recovered writer that has not committed anything yet, or null. */
export function reopenedCaption(context: CaptionContext): LandingCaption | null {
  const { view, healing, lostCommitCount } = context;
  if (lostCommitCount > 0 || view.application?.problem) return null;
  const id = currentWriter(view)?.id;
  const name = id === 'W' ? 'The writer' : id;
  if (healing?.kind === 'reconnecting')
    return makeCaption(
      'cluster.reopened',
      { writer: id, hasReopened: true },
      `${name} is open for writes.`,
      'The log stayed in storage all along. Now the client has to reconnect.',
    );
  if (healing?.kind !== 'first write') return null;
  return makeCaption(
    'cluster.first-write',
    { writer: id, hasReopened: true },
    `${name} sends the first new write.`,
    'Its redo records continue the same log, on the same storage nodes.',
  );
}
