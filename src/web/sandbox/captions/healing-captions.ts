/** The captions of the phases in which a cluster that has a writer heals. */

import { REOPENED } from '../../../lessons/captions/library/failover.ts';
import { CATCHING_UP, GAP_FILLED, GOSSIP_SENT } from '../../../lessons/captions/library/gossip.ts';
import { WRITES_RESUME } from '../../../lessons/captions/library/outage.ts';
import { hostOf } from '../../../lessons/captions/stepper/step-moment.ts';
import { formatNodesWithVerb } from '../../../status/components/node-names.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import type { CaptionContext, SandboxCaption } from './caption-parts.ts';

export function gapsCaption(nodes: readonly string[], writeStatus: string): SandboxCaption {
  const caption = CATCHING_UP.caption({ nodes });
  return { ...caption, id: 'cluster.catching-up', detail: `${caption.detail} ${writeStatus}` };
}

const nodesOf = ({ view }: CaptionContext, ids: readonly string[]): readonly string[] =>
  view.hosts.flatMap(({ id, segments }) => (segments.some((each) => ids.includes(each)) ? id : []));

/** `writeStatus` is a sentence that says whether writes continue. */
export function catchUpCaption(
  context: CaptionContext,
  writeStatus: string,
): SandboxCaption | null {
  const { healing, group } = context;
  switch (healing?.kind) {
    case CATCHING_UP.stop:
      return gapsCaption(nodesOf(context, healing.segments), writeStatus);
    case GOSSIP_SENT.stop: {
      const [from, to] = [hostOf(group, healing.peer), hostOf(group, healing.segment)];
      return { ...GOSSIP_SENT.caption({ ...healing, from, to }), id: 'cluster.gossip-sent' };
    }
    case GAP_FILLED.stop: {
      const node = hostOf(group, healing.segment);
      const caption = {
        ...GAP_FILLED.caption({ nodes: [node] }),
        id: 'cluster.gap-filled',
      } as const;
      const others = nodesOf(context, healing.others);
      if (others.length === 0) return caption;
      const detail = `${formatNodesWithVerb(others)} catching up in the same way.`;
      return { ...caption, headline: `Gossip has filled the gap on ${node}.`, detail };
    }
    case WRITES_RESUME.stop:
      return { ...WRITES_RESUME.caption(), id: 'cluster.writes-resume' };
    default:
      return null;
  }
}

/** Returns the caption for a recovered writer that has not accepted a write yet, or null. */
export function reopenedCaption(context: CaptionContext): SandboxCaption | null {
  const { view, healing, lostCommitCount } = context;
  if (lostCommitCount > 0 || view.application?.problem) return null;
  const id = currentWriter(view)?.id ?? view.endpoint.writer;
  if (healing?.kind !== 'reconnecting') return null;
  return { ...REOPENED.caption({ writer: id, isRestart: id === 'W' }), id: 'cluster.reopened' };
}
