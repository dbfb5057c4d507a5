/** The captions of the phases in which a cluster that has a writer heals. */

import { REOPENED } from '../../../lessons/step-library/failover.ts';
import { CATCHING_UP, GAP_FILLED, GOSSIP_SENT } from '../../../lessons/step-library/gossip.ts';
import { WRITES_RESUME } from '../../../lessons/step-library/outage.ts';
import { hostOf } from '../../../lessons/stepping/step-moment.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { laggingSegments } from '../../../status/components/segment-lag.ts';
import { formatNumber } from '../../../text/format.ts';
import {
  type CaptionContext,
  type LandingCaption,
  makeCaption,
  outageOf,
  pointAt,
} from './caption-parts.ts';

export function gapsCaption(nodes: readonly string[], writeStatus: string): LandingCaption {
  const caption = CATCHING_UP.caption({ nodes });
  return { ...caption, id: 'cluster.catching-up', detail: `${caption.detail} ${writeStatus}` };
}

/** `writeStatus` is a sentence that says whether writes continue. */
export function catchUpCaption(
  context: CaptionContext,
  writeStatus: string,
): LandingCaption | null {
  const { healing, group } = context;
  switch (healing?.kind) {
    case CATCHING_UP.stop:
      return gapsCaption(
        healing.segments.map((id) => hostOf(group, id)),
        writeStatus,
      );
    case GOSSIP_SENT.stop: {
      const [from, to] = [hostOf(group, healing.peer), hostOf(group, healing.segment)];
      return { ...GOSSIP_SENT.caption({ ...healing, from, to }), id: 'cluster.gossip-sent' };
    }
    case GAP_FILLED.stop: {
      const { failed } = outageOf(context);
      const nodes = laggingSegments(group).flatMap(({ host }) =>
        failed.includes(host) ? [] : host,
      );
      return { ...GAP_FILLED.caption({ nodes }), id: 'cluster.gap-filled' };
    }
    case WRITES_RESUME.stop:
      return {
        ...WRITES_RESUME.caption(),
        id: 'cluster.writes-resume',
        detail: `The waiting write has committed, after about ${formatNumber(Math.round(healing.waitedUs / 1_000))} ms.`,
      };
    default:
      return null;
  }
}

/** Returns the caption for a recovered writer that has not committed anything yet, or null. */
export function reopenedCaption(context: CaptionContext): LandingCaption | null {
  const { view, healing, lostCommitCount } = context;
  if (lostCommitCount > 0 || view.application?.problem) return null;
  const id = currentWriter(view)?.id ?? view.endpoint.writer;
  const name = id === 'W' ? 'The writer' : id;
  if (healing?.kind === 'reconnecting')
    return { ...REOPENED.caption({ writer: id, isRestart: id === 'W' }), id: 'cluster.reopened' };
  if (healing?.kind !== 'first write') return null;
  return makeCaption(
    'cluster.first-write',
    { writer: id, hasReopened: true },
    `${name} sends the first new write.`,
    'Its redo records continue the same log, on the same storage nodes.',
    pointAt('the first new write', `machine:${id}`, 'messages:redo', 'records'),
  );
}
