import type { ConditionKind } from '../../../status/cluster/condition.ts';
import type { OutagePart } from '../cluster/outage-parts.ts';

const LABELS: Partial<Record<ConditionKind | Extract<OutagePart['cause'], string>, string>> = {
  'no-writer': 'no writer',
  recovering: 'no writer',
  reconnecting: 'no writer',
  'endpoint-unknown': 'no writer',
  patch: 'a patch',
  'all-down': 'everything down',
  'no-quorum': 'no write quorum',
  'beyond-repair': 'no write quorum',
  'stale-nodes': 'nodes catching up',
  'catching-up': 'nodes catching up',
  'message-loss': 'lost messages',
  drop: 'a dropped message',
  'new-members': 'a membership change',
  'row-lock': 'a row lock',
};

/** Names an outage's causes in a few words, for a chart's gap. Empty if they are unknown. */
export function labelCauses(parts: readonly OutagePart[]): string {
  const labels = parts.flatMap(
    ({ cause }) => LABELS[typeof cause === 'string' ? cause : cause.kind] ?? [],
  );
  return [...new Set(labels)].slice(0, 2).join(', ');
}
