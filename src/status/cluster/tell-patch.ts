import type { InstanceView } from '../../sim/aurora/view/view.ts';
import { capitalize, spellCount } from '../../text/format.ts';
import type { ClusterStatus } from './contract.ts';
import { called } from './help.ts';

/** How a writer's patch stands; null without one. */
export function describePatchStatus(writer: InstanceView | undefined): ClusterStatus | null {
  if (!writer?.patch) return null;
  const { id, patch } = writer;
  const { phase, sessions, held } = patch;
  const who = capitalize(called(id));
  const isHalted = phase === 'restarting';
  const rest = { action: null, isHalted, awaits: isHalted || phase === 'waiting' };
  switch (phase) {
    case 'waiting':
      return {
        ...rest,
        headline: 'The patch is waiting until no transaction is open.',
        why: `${capitalize(spellCount(sessions, 'transaction is', 'transactions are'))} still open.`,
      };
    case 'given up':
      return {
        ...rest,
        headline: 'The patch timed out waiting for open transactions.',
        why: 'End the open transactions, or reduce the load.',
        action: { label: 'Patch again', act: { op: 'patch', target: id }, target: id },
      };
    case 'restarting':
      return {
        ...rest,
        headline: `${who} is restarting for its patch.`,
        why: `Sessions stay connected. ${capitalize(spellCount(held, 'statement is', 'statements are'))} waiting.`,
      };
    case 'done':
      return {
        ...rest,
        headline: `${who} is patched.`,
        why: `${capitalize(spellCount(sessions, 'session'))} stayed connected.`,
      };
  }
}
