import type { InstanceView } from '../../sim/aurora/view/view.ts';
import { capitalize, spellCount } from '../../text/format.ts';
import type { ClusterStatus } from './status-types.ts';
import { instanceDisplayName } from './suggested-actions.ts';

/** Describes the progress of the writer's patch, or returns null if there is no patch. */
export function describePatchStatus(writer: InstanceView | undefined): ClusterStatus | null {
  if (!writer?.patch) return null;
  const { id, patch } = writer;
  const { phase, sessions, held } = patch;
  const subject = capitalize(instanceDisplayName(id));
  const blocksWrites = phase === 'restarting';
  const base = { action: null, blocksWrites, isWaiting: blocksWrites || phase === 'waiting' };
  switch (phase) {
    case 'waiting':
      return {
        ...base,
        id: 'status.patch-waiting',
        headline: 'The patch is waiting until no transaction is open.',
        detail: `${capitalize(spellCount(sessions, 'transaction is', 'transactions are'))} still open.`,
        claim: { writer: id },
      };
    case 'given up':
      return {
        ...base,
        id: 'status.patch-timed-out',
        headline: 'The patch timed out waiting for open transactions.',
        detail: 'End the open transactions, or reduce the load.',
        claim: { writer: id },
        action: { label: 'Patch again', act: { op: 'patch', target: id }, target: id },
      };
    case 'restarting':
      return {
        ...base,
        id: 'status.patching',
        headline: `${subject} is restarting for its patch.`,
        detail: `Sessions stay connected. ${capitalize(spellCount(held, 'statement is', 'statements are'))} waiting.`,
        claim: { unreachable: [id] },
      };
    case 'done':
      return {
        ...base,
        id: 'status.patched',
        headline: `${subject} is patched.`,
        detail: `${capitalize(spellCount(sessions, 'session'))} stayed connected.`,
        claim: { writer: id },
      };
  }
}
