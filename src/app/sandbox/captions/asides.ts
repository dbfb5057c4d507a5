/** The sentences that the live caption's detail may gain, whatever its headline is. */

import { nameAll } from '../../../lessons/captions/library/repair.ts';
import { writtenWords } from '../../../scenario/acts/written-words.ts';
import { isDataLoss } from '../../../status/cluster/condition.ts';
import { countRecordsNotBackedUp, repairProgressPercent } from '../../../status/cluster/repair.ts';
import { findLeastHealthyGroup } from '../../../status/components/groups.ts';
import { hasManyNodes } from '../../../status/components/nodes.ts';
import { formatCount } from '../../../text/format.ts';
import { quoteWord } from '../../../text/word.ts';
import { REPAIR_LABEL } from '../../run/repair-settings.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import type { SandboxState } from '../sandbox-state.ts';
import type { CaptionContext } from './caption-parts.ts';
import type { Aside } from './choose-caption.ts';

/** Names the reader's word if it was in a lost commit, and otherwise the last word that was lost. */
export function lostWordAside(
  player: RunPlayer,
  { interventions, diagnosis }: CaptionContext,
): Aside | null {
  if (!diagnosis.conditions.some(isDataLoss)) return null;
  const rows = player
    .inspect((world) => player.writes().lostCommits.rows(world))
    .filter(({ deleted }) => !deleted);
  const own = writtenWords(interventions).findLast(({ id, word }) =>
    rows.some(({ key, values }) => key === id && values.includes(word)),
  );
  const word = own?.word ?? rows.at(-1)?.values.find((value) => typeof value === 'string');
  if (!word) return null;
  const loss = own ? `Your word ${quoteWord(word)}` : `The write of ${quoteWord(word)}`;
  return { text: `${loss} is gone.`, continues: ['commits-lost', 'beyond-repair'] };
}

/** Says how much data is at risk, or how far a repair has come. A newcomer's caption omits both. */
export function backupOrRepairAside(context: CaptionContext): Aside | null {
  const { view } = context;
  // Among many nodes, the picture's group changes with every write.
  const group = (hasManyNodes(view) && findLeastHealthyGroup(view)) || context.group;
  const atRisk = group.readsOk ? 0 : countRecordsNotBackedUp(view);
  if (atRisk > 0)
    return {
      text: `${formatCount(atRisk, 'redo record is', 'redo records are')} not backed up yet.`,
    };
  const percent = repairProgressPercent(view, group);
  return percent === null
    ? null
    : { text: `The repair has copied ${percent}%.`, yieldsTo: ['repair-progress'] };
}

/** The link's label alone would suggest that Aurora waits for the user's permission. */
export function automaticRepairAside(
  { repair }: SandboxState,
  linkLabel: string | undefined,
): Aside | null {
  if (repair.copying.length > 0 || linkLabel !== REPAIR_LABEL) return null;
  return {
    text: `Repair of ${nameAll(repair.waiting)} is automatic; “${REPAIR_LABEL}” skips the wait.`,
    // These captions fill a phone's column. The wait's own caption says it too.
    yieldsTo: ['picked-group', 'trouble'],
  };
}
