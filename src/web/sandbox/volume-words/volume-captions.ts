/** The captions of a volume on many nodes that has nothing to report: the welcome, and one group. */

import { extent } from 'd3-array';
import { databasesInGroup } from '../../../analysis/cluster-model/tiles/databases.ts';
import { spellCopies } from '../../../analysis/wording/causes.ts';
import { joinSentences, sentence } from '../../../lessons/captions/cluster/caption-parts.ts';
import type { Scenario } from '../../../scenario/run.ts';
import { TERABYTE_PRESET } from '../../../scenario/terabyte-run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';
import { formatCount, formatList, plural, spellCount, spellNumber } from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { Candidate } from '../captions/choose-caption.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { readCatalog } from './read-catalog.ts';

function describeShare({ view }: SandboxState): string {
  const [min = 0, max = 0] = extent(view.hosts, ({ segments }) => segments.length);
  if (min === 0) return 'Some nodes hold nothing of it.';
  const range = min === max ? max : `${min} ${max - min > 1 ? 'to' : 'or'} ${max}`;
  return `Each node holds a copy of only ${range} of them.`;
}

export function welcomeCaption(state: SandboxState, { id }: Scenario): Caption {
  const { view, group } = state;
  const databases = readCatalog(state).databases.length;
  const [groups, storageNodes] = [view.groups.length, view.hosts.length];
  // The size switch looks as if it had resized the first screen's cluster.
  const cluster = id === TERABYTE_PRESET.id ? 'This separate cluster' : 'This cluster';
  return {
    id: 'volume.healthy',
    headline: `Each write goes to ${spellNumber(group.copies)} of these ${storageNodes} nodes.`,
    detail: `${cluster} keeps ${spellCount(databases, 'database')} in ${formatCount(groups, 'protection group')} of 10 GB. ${describeShare(state)}`,
    claim: { groups, storageNodes },
  };
}

function groupCaption(state: SandboxState, group: GroupCopies): Caption {
  const { id, left, copies, nodes, missing } = group;
  const databases = databasesInGroup(state, id);
  return {
    id: 'volume.group',
    facts: ['picked-group'],
    headline: `Group ${id} has ${left === copies ? `all ${spellCopies(copies)}` : `${spellNumber(left)} of its ${spellCopies(copies)}`} up.`,
    detail: joinSentences(
      `Its nodes are ${formatList(nodes)}.`,
      missing.length > 0 && sentence(`${formatNodesWithVerb(missing)} out`),
      databases.length > 0
        ? `It has pages of the ${formatList(databases)} ${plural(databases.length, 'database')}.`
        : 'No database has pages in it yet.',
    ),
    claim: { holders: nodes, groupHealth: { group: id, segments: { min: left } } },
  };
}

/**
 * Describes the group that the user has picked, unless there is news. `isShown` is true once the
 * consequence of the latest act has been shown.
 */
export function pickedGroupCandidate(
  state: SandboxState,
  picked: GroupId | null,
  isShown: boolean,
): Candidate | null {
  const group = state.diagnosis.groups[picked ?? -1];
  if (!group || state.wait) return null;
  return {
    rank: 'picked group',
    caption: groupCaption(state, group),
    yieldsTo: isShown ? ['trouble'] : ['trouble', 'answer'],
    mentionsNext: state.diagnosis.conditions.length > 0,
  };
}
