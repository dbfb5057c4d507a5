/** The actions that a caption offers among many nodes. Both are ordinary acts, so links replay them. */

import type { ClusterSource } from '../../../analysis/cluster-model/options.ts';
import { findPageOwners } from '../../../analysis/history/fleet/page-owners.ts';
import { latestPages } from '../../../analysis/history/row/latest-page.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { idleSession } from '../../../app/stepping/sessions.ts';
import { states } from '../../../lessons/captions/cluster/facts.ts';
import { statementAct } from '../../../lessons/captions/stepper/word-acts.ts';
import type { Run } from '../../../scenario/run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { CLUSTER_ENDPOINT } from '../../../sim/aurora/volume/topology.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { findCondition } from '../../../status/cluster/condition.ts';
import type { CaptionLink } from '../caption-box.ts';
import type { Caption } from '../captions/caption-parts.ts';
import type { SandboxState } from '../sandbox-state.ts';
import { readCatalog } from './read-catalog.ts';

/** Returns an UPDATE for each group that has a row with a text column. */
function findUpdates(source: ClusterSource): ReadonlyMap<GroupId, Statement> {
  const updates = new Map<GroupId, Statement>();
  const { databases } = readCatalog(source);
  const getPage = source.inspect((world) => latestPages(source.view, world));
  for (const [no, { database, table }] of findPageOwners(getPage)) {
    const body = getPage(no)?.body;
    const row = body?.kind === 'leaf' && body.rows.find(({ deleted }) => !deleted);
    const entry = databases
      .find(({ name }) => name === database)
      ?.tables.find(({ name }) => name === table);
    if (!row || !entry) continue;
    const index = row.values.findIndex((each, k) => k !== entry.key && typeof each === 'string');
    const [column, key] = [entry.columns[index], entry.columns[entry.key]];
    const value = row.values[entry.key] ?? null;
    if (!column || !key || value === null) continue;
    updates.set(
      source.view.groups.findIndex(({ lastPage }) => no <= lastPage),
      {
        kind: 'update',
        table: { database, table },
        // An UPDATE that changes nothing logs nothing.
        set: [{ column: column.name, value: row.values[index] === 'kiwi' ? 'lime' : 'kiwi' }],
        where: [{ column: key.name, is: '=', value }],
      },
    );
  }
  return updates;
}

/** The search reads every page, so a frame uses the result since the latest act. */
const writableGroups = new WeakMap<Run, ReadonlySet<GroupId>>();

/** Offers a write to a group without a quorum, or else to the picked one, which the load seldom reaches. */
function writeLinks(
  player: RunPlayer,
  state: SandboxState,
  pickedGroup: GroupId | null,
): readonly CaptionLink[] {
  const { diagnosis } = state;
  const blocked = diagnosis.writes === 'would-block' && findCondition(diagnosis, 'no-quorum');
  const picked = pickedGroup !== null && diagnosis.writes === 'commit' ? [pickedGroup] : [];
  const groups = blocked ? blocked.count.groups : picked;
  if (groups.length === 0) return [];
  const writable = writableGroups.get(player.run()) ?? new Set(findUpdates(state).keys());
  writableGroups.set(player.run(), writable);
  const group = groups.find((id) => writable.has(id));
  if (group === undefined) return [];
  const write = (): void => {
    const update = findUpdates({ ...state, view: player.view() }).get(group);
    if (!update) return;
    player.executeAct({ ...statementAct(update, CLUSTER_ENDPOINT), session: idleSession(player) });
    player.play();
  };
  return [[`Write to group ${group}`, write]];
}

function growLinks(
  player: RunPlayer,
  { view, diagnosis }: SandboxState,
  caption: Caption,
): readonly CaptionLink[] {
  const canGrow =
    diagnosis.conditions.length === 0 &&
    !states(caption, 'growing') &&
    view.groups.length < player.run().scenario.config.maxGroups;
  const grow = (): void => {
    player.executeAct({ op: 'grow' });
    player.play();
  };
  return canGrow ? [['Grow the volume', grow]] : [];
}

export const volumeLinks = (
  player: RunPlayer,
  state: SandboxState,
  caption: Caption,
  pickedGroup: GroupId | null = null,
): readonly CaptionLink[] =>
  state.healing || state.wait
    ? []
    : [
        ...writeLinks(player, state, pickedGroup),
        ...(pickedGroup === null ? growLinks(player, state, caption) : []),
      ];
