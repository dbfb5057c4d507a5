/** The captions of a volume on many nodes that has nothing to report: the welcome, and one group. */

import { workloadOf } from '../../../analysis/cluster/context.ts';
import type { ClusterSource } from '../../../analysis/cluster/options.ts';
import { databasesInGroup } from '../../../analysis/cluster/tiles/databases.ts';
import { rowsInGroup, type TableRow } from '../../../analysis/requests/row/group-rows.ts';
import { latestPages } from '../../../analysis/requests/row/latest-page.ts';
import { spellCopies } from '../../../analysis/wording/causes.ts';
import { joinSentences, sentence } from '../../../lessons/captions/cluster/caption-parts.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { CATALOG_PAGE } from '../../../sim/database/pages/layout.ts';
import { catalogBodyOf, emptyPage } from '../../../sim/database/pages/page.ts';
import type { GroupCopies } from '../../../status/cluster/group-copies.ts';
import {
  capitalize,
  formatCount,
  formatList,
  spellCount,
  spellNumber,
} from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import type { RunPlayer } from '../../run/run-player.ts';
import { readableRows } from '../../stepper/word-rows.ts';
import type { Caption, CaptionContext } from '../captions/caption-parts.ts';
import type { Candidate } from '../captions/choose-caption.ts';
import { clickVerb } from '../captions/prompts.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { writeShare } from './write-share.ts';

const readCatalog = ({ view, inspect }: ClusterSource) =>
  catalogBodyOf(
    inspect((world) => latestPages(view, world)(CATALOG_PAGE)) ?? emptyPage(CATALOG_PAGE),
  );

export function welcomeCaption(context: CaptionContext & SandboxState): Caption {
  const { view, group, isHome } = context;
  const databases = readCatalog(context).databases.length;
  const [groups, storageNodes] = [view.groups.length, view.hosts.length];
  const owners =
    databases > 1 ? `${capitalize(spellCount(databases, 'database'))} share` : 'The cluster has';
  return {
    id: 'volume.healthy',
    headline: `Each write goes to ${spellNumber(group.copies)} of these ${storageNodes} nodes.`,
    detail: `${owners} one volume, split into ${formatCount(groups, 'protection group')}. A row’s page decides its group.`,
    claim: { groups, storageNodes },
    // An embed may have no space for the map.
    ...(isHome && {
      prompt: `${clickVerb(context)} a node to kill it, or a group to pick it.`,
    }),
  };
}

/** Returns a clause about the rows' share of the steady load, or nothing if that writes no rows. */
function describeShare({ inspect }: SandboxState, rows: readonly TableRow[]): string {
  if (rows.length === 0) return ', but no rows';
  const workload = inspect(workloadOf);
  const isRaw = inspect(({ network }) => network.cluster.config.source === 'records');
  if (!workload.on || workload.readPermille === 1_000 || isRaw) return '';
  const share = writeShare(workload, rows);
  if (share === 0) return ', which the workload does not write';
  return share > 0.25
    ? `, and gets about ${Math.round(100 * share)}% of the writes`
    : `, and gets about 1 in ${formatCount(Number(Math.round(1 / share).toPrecision(2)), 'write')}`;
}

/** Explains why the reader's statement has found no row in the picked group, if the group is the reason. */
export function noRowCaption(
  player: RunPlayer,
  id: GroupId | null,
  isWrite: boolean,
): Caption | null {
  const group = player.view().groups[id ?? -1];
  // The rows of a group that cannot be read are unknown.
  if (!group?.healthy) return null;
  const rows = readableRows(player, group.id);
  if (rows.some(({ text }) => text || !isWrite)) return null;
  return {
    id: 'notice.no-row',
    headline: `Group ${id} has no ${rows.length > 0 ? 'row with text' : 'rows yet'}.`,
    detail: `Pick another group to ${isWrite ? 'write your word' : 'read a row'}.`,
    claim: {},
  };
}

function groupCaption(state: CaptionContext & SandboxState, group: GroupCopies): Caption {
  const { id, left, copies, nodes, missing } = group;
  const rows = [...rowsInGroup(state, id)];
  const databases = databasesInGroup(state, id);
  // During a failure, the caption needs the space to say what happens to writes.
  const invitesWord = state.isHome && state.diagnosis.conditions.length === 0;
  return {
    id: 'volume.group',
    facts: ['picked-group'],
    headline: `Group ${id} has ${left === copies ? `all ${spellCopies(copies)}` : `${spellNumber(left)} of its ${spellCopies(copies)}`} up.`,
    detail: joinSentences(
      `Its nodes are ${formatList(nodes)}.`,
      missing.length > 0 && sentence(`${formatNodesWithVerb(missing)} out`),
      databases.length > 0
        ? `It has pages of ${formatList(databases)}${describeShare(state, rows)}.`
        : 'It has no rows yet.',
      invitesWord && rows.some(({ text }) => text) && 'Your word will go here.',
    ),
    claim: { holders: nodes, groupHealth: { group: id, segments: { min: left } } },
  };
}

/**
 * Describes the group that the user has picked, unless there is news. `isShown` is true once the
 * consequence of the latest act has been shown.
 */
export function pickedGroupCandidate(
  state: CaptionContext & SandboxState,
  picked: GroupId | null,
  isShown: boolean,
): Candidate | null {
  const group = state.diagnosis.groups[picked ?? -1];
  if (!group || state.wait) return null;
  return {
    rank: 'picked group',
    caption: groupCaption(state, group),
    yieldsTo: isShown ? ['trouble', 'growing'] : ['trouble', 'growing', 'answer'],
    mentionsNext: state.diagnosis.conditions.length > 0,
  };
}
