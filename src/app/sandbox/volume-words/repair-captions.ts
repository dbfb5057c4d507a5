/** The captions of a repair among many nodes, in which each lost copy has its own source and target. */

import { mean, rollups, sort } from 'd3-array';
import { describeCopies, spellCopies, VERBS } from '../../../analysis/wording/causes.ts';
import { describeLinkNeed } from '../../../analysis/wording/link-need.ts';
import { describeObstacle } from '../../../analysis/wording/repair.ts';
import {
  headlineOf,
  joinSentences,
  sentence,
} from '../../../lessons/captions/cluster/caption-parts.ts';
import {
  nameAll,
  nodesOfRepairs,
  repairSubject,
} from '../../../lessons/captions/library/repair.ts';
import type { StepCaption } from '../../../lessons/captions/library/step.ts';
import { findHoldUp } from '../../../status/cluster/condition.ts';
import { worstCount } from '../../../status/cluster/group-copies.ts';
import { groupRepairs } from '../../../status/components/repair-outlook.ts';
import { formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { SandboxState } from '../sandbox-state.ts';

const listRepairs = ({ view }: SandboxState) =>
  view.groups.flatMap((group) => groupRepairs(view, group));

/** Counts the copies behind each obstacle. Those of the weakest groups come first. */
function describeStuck(state: SandboxState): readonly string[] {
  const reasons = sort(listRepairs(state), ({ group }) => group.healthy).flatMap(({ obstacle }) =>
    obstacle ? describeObstacle(obstacle) : [],
  );
  return rollups(reasons, ({ length }) => length, String).map(([reason, count]) =>
    sentence(`${spellCount(count, 'copy waits', 'copies wait')}: ${reason}`),
  );
}

function describePileUp(
  { inspect }: SandboxState,
  repairs: readonly { readonly to: string }[],
): string | undefined {
  const need = describeLinkNeed(
    repairs.map(({ to }) => to),
    inspect(({ network }) => network.cluster.config),
  );
  return need ? sentence(need) : undefined;
}

/** The headline has no count, because copies start and finish at different moments. */
export function rebuildingCaption(state: SandboxState): Caption {
  const { copying, waiting } = state.repair;
  const done = state.aftermath?.repairs ?? [];
  const { old, spares } = nodesOfRepairs(copying);
  const isOneNode = [...waiting, ...nodesOfRepairs([...copying, ...done]).old].every(
    (id) => id === old[0],
  );
  const possible = listRepairs(state).filter(({ obstacle }) => !obstacle);
  const unstarted = possible.length - copying.length;
  const sources = new Set(
    possible.flatMap(
      ({ group, copy }) => group.segments.find(({ id }) => id === copy?.source)?.host ?? [],
    ),
  );
  const percent = Math.floor((mean(possible, ({ copy }) => copy?.percent) ?? 0) / 10) * 10;
  const pileUp = describePileUp(state, copying);
  const progress = [
    done.length > 0 && `${spellCount(done.length, 'is', 'are')} done`,
    `${spellCount(copying.length, 'is', 'are')} ${percent}% copied`,
    unstarted > 0 && `${spellCount(unstarted, 'has', 'have')} yet to start`,
  ].flatMap((clause) => clause || []);
  return {
    id: 'repair.copying',
    facts: ['repair', 'repair-progress'],
    headline: `Aurora is rebuilding ${isOneNode ? `${old[0]}’s` : 'the missing'} ${plural(possible.length + done.length, 'copy', 'copies')}.`,
    detail: joinSentences(
      sentence(formatList(progress)),
      pileUp ??
        (sources.size > 1
          ? `Each comes from its own group, so ${spellCount(sources.size, 'node')} send and ${spellNumber(spares.length)} receive at once.`
          : 'A copy comes from another node of its own group.'),
      ...describeStuck(state),
    ),
    caveat: pileUp,
    claim: { up: spares },
    subject: repairSubject(old, 'being replaced'),
  };
}

export function rebuiltCaption(state: SandboxState): StepCaption & Caption {
  const { groups } = state.diagnosis;
  const repairs = state.aftermath?.repairs ?? [];
  const { old, spares } = nodesOfRepairs(repairs);
  const holdUp = findHoldUp(state.diagnosis);
  const caveat = describePileUp(state, repairs);
  const count = worstCount(groups, groups.length);
  return {
    id: 'repair.done',
    headline: `Aurora rebuilt ${old.length > 1 ? '' : `${old[0]}’s `}${repairs.length > 1 ? spellCopies(repairs.length) : 'copy'} on ${nameAll(spares, 'other node')}.`,
    detail: joinSentences(
      caveat,
      (holdUp && headlineOf(holdUp).headline) ??
        (count && count.missing.length > 0
          ? sentence(describeCopies(count, VERBS.present))
          : `Every group has its ${spellCopies(count?.copies ?? 0)} again. No node had to be restarted.`),
      ...describeStuck(state),
    ),
    caveat,
    claim: { holders: spares },
    subject: repairSubject(old, 'replaced'),
  };
}
