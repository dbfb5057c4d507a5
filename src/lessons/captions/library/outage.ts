/** What failed storage nodes mean for writes. `left` counts the nodes that are up. */

import { nodesLeft, WRITE_EFFECTS } from '../../../analysis/wording/causes.ts';
import { capitalize } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import type { Step } from './step.ts';

interface Outage {
  readonly failed: readonly string[];
  readonly left: number;
  readonly copies: number;
}

/** `zone` is set if the failed nodes are those of one Availability Zone. */
export const WRITES_CONTINUE: Step<
  Outage & { writeQuorum: number; zone?: string | null },
  'degraded'
> = {
  stop: 'degraded',
  caption: ({ failed, left, copies, writeQuorum, zone }) => ({
    id: zone ? 'cluster.zone-down' : 'cluster.nodes-down',
    headline: `${zone ? `Availability Zone ${zone} is down` : capitalize(nodesLeft(left))}: ${WRITE_EFFECTS.commit}.`,
    detail: `The write quorum is ${writeQuorum} of ${copies}.`,
    claim: { liveSegments: left, canWrite: true, writeQuorum, ...(zone && { zoneDown: zone }) },
    subject: {
      parts: [
        'count',
        'client',
        'records',
        'messages:redo',
        'messages:ack',
        ...partsOf('machine', failed),
      ],
      label: 'enough for a quorum',
      phrase: WRITE_EFFECTS.commit,
    },
  }),
};

/** The detail and its claim hold while a read quorum is left. */
export const WRITES_STOP: Step<Outage & { readQuorum: number }, 'no-quorum'> = {
  stop: 'no-quorum',
  caption: ({ failed, left, copies, readQuorum }) => ({
    id: 'cluster.writes-stop',
    headline: `${capitalize(nodesLeft(left))}: ${WRITE_EFFECTS.wait}.`,
    detail: `Nothing is lost. A read quorum (${readQuorum} of ${copies}) still has every committed write.`,
    claim: { liveSegments: left, canWrite: false, hasCurrentSegment: true, readQuorum },
    subject: {
      parts: ['count', 'client', ...partsOf('machine', failed)],
      label: 'no write quorum',
      phrase: WRITE_EFFECTS.wait,
    },
  }),
};

export const WRITES_RESUME: Step<void, 'resumed'> = {
  stop: 'resumed',
  caption: () => ({
    id: 'cluster.writes-resume',
    headline: 'The write quorum is back: writes resume.',
    detail: 'The waiting write has committed.',
    claim: { canWrite: true },
    subject: {
      parts: ['count', 'client'],
      label: 'write quorum',
      phrase: 'writes resume',
    },
  }),
};
