/** Compares where the clients' reads went, which the lengths of their stops do not show. */
import type { Account } from '../account.ts';
import type { Detour } from '../clients/experience.ts';
import { describeSilence, detoursOf, nameSilentReplicas } from '../words/read-stops.ts';
import { canCompareReads } from './abilities.ts';
import type { Comparison, Finding } from './finding.ts';

function compareReturns(now: readonly Detour[], before: readonly Detour[]): Finding | null {
  const [isAway, wasAway] = [now, before].map((all) => all.some(({ isOpen }) => isOpen));
  if (isAway === wasAway) return null;
  const evidence = `${describeSilence(now)}. With it, ${describeSilence(before)}`;
  return isAway
    ? { id: 'reads-stay-moved', clause: 'reads stay at the writer', evidence }
    : { id: 'reads-return', clause: `reads return to ${nameSilentReplicas(now)}`, evidence };
}

export const compareDetours: Comparison = (account, original, sinceUs) => {
  const later = ({ reads }: Account) => detoursOf(reads).filter(({ toUs }) => toUs > sinceUs);
  const [now, before] = [later(account), later(original)];
  if (now.length > 0 && before.length > 0) return compareReturns(now, before);
  if (now.length === before.length) return null;
  // Reads that fail outright in one of the runs are the greater difference.
  const fails = [account, original].some(({ reads }) =>
    reads.some(({ kind, detours, toUs }) => kind === 'stopped' && !detours && toUs > sinceUs),
  );
  if (fails || !canCompareReads(account, original, sinceUs)) return null;
  if (now.length > 0)
    return { id: 'reads-move', clause: 'reads move to the writer', evidence: describeSilence(now) };
  const evidence = `with it, ${describeSilence(before)}`;
  return { id: 'reads-stay', clause: 'reads do not move to the writer', evidence };
};
