/** The captions of a repair among many nodes, in which each lost copy has its own source and target. */
import { mean } from 'd3-array';
import { describeCopies, spellCopies, VERBS } from '../../../analysis/wording/causes.ts';
import {
  joinSentences,
  pointAt,
  sentence,
} from '../../../lessons/captions/cluster/caption-parts.ts';
import { nameAll, nodesOfRepairs } from '../../../lessons/captions/library/repair.ts';
import type { StepCaption } from '../../../lessons/captions/library/step.ts';
import { worstCount } from '../../../status/cluster/group-copies.ts';
import { groupRepairs } from '../../../status/components/repair-outlook.ts';
import { spellCount } from '../../../text/format.ts';
import { partsOf } from '../../../text/subject.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { SandboxState } from '../sandbox-state.ts';

/**
 * Counts the copies of the `old` nodes that are rebuilt together. Where Aurora checks nodes, it starts
 * all of a node's copies at once, although their groups add them and finish at different moments.
 */
function countTogether(state: SandboxState, old: readonly string[]): number | null {
  const { view, aftermath, inspect } = state;
  if (!inspect(({ network }) => network.cluster.config.detection.checksNodes)) return null;
  const pending = view.groups
    .flatMap((group) => groupRepairs(view, group))
    .flatMap(({ segment, obstacle }) => (obstacle ? [] : segment.host));
  const finished = aftermath?.repairs.map(({ from }) => from) ?? [];
  return [...pending, ...finished].filter((node) => old.includes(node)).length;
}

export function rebuildingCaption(state: SandboxState): Caption {
  const { view, repair, aftermath } = state;
  const { old, spares } = nodesOfRepairs(repair.copying);
  const isReplacement = aftermath?.act.op === 'replace';
  const count = (!isReplacement && countTogether(state, old)) || repair.copying.length;
  const copies = view.groups.flatMap(({ places, segments }) =>
    places.flatMap(({ replacement }) => {
      const source = segments.find(({ id }) => id === replacement?.source);
      return replacement && source ? { source: source.host, percent: replacement.percent } : [];
    }),
  );
  const sourceCount = new Set(copies.map(({ source }) => source)).size;
  const percent = Math.floor((mean(copies, (each) => each.percent) ?? 0) / 10) * 10;
  return {
    id: 'repair.copying',
    facts: ['repair', 'repair-progress'],
    headline: sentence(
      `${spellCopies(count)} ${count > 1 ? 'are being rebuilt at once' : 'is being rebuilt'}`,
    ),
    detail: joinSentences(
      `${count > 1 ? 'Each' : 'It'} comes from another node of its own group.`,
      sourceCount > 1 &&
        copies.length === count &&
        sentence(
          `${spellCount(sourceCount, 'node')} send, and ${spellCount(spares.length, 'receives', 'receive')}`,
        ),
      `${percent}% is copied.`,
    ),
    claim: { up: spares },
    subject: pointAt('being replaced', ...partsOf('machine', old)),
  };
}

export function rebuiltCaption({ diagnosis: { groups }, aftermath }: SandboxState): StepCaption {
  const repairs = aftermath?.repairs ?? [];
  const { old, spares } = nodesOfRepairs(repairs);
  const count = worstCount(groups, groups.length);
  return {
    id: 'repair.done',
    headline: `Aurora rebuilt ${old.length > 1 ? '' : `${old[0]}’s `}${repairs.length > 1 ? spellCopies(repairs.length) : 'copy'} on ${nameAll(spares, 'other node')}.`,
    detail:
      count && count.missing.length > 0
        ? sentence(describeCopies(count, VERBS.present))
        : `Every group has its ${spellCopies(count?.copies ?? 0)} again.`,
    claim: { holders: spares },
    subject: pointAt('replaced', ...partsOf('machine', old)),
  };
}
