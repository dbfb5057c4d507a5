/**
 * Decides how far the twelve-node run has come. It reads only the run, so that the caption and the
 * picture agree after a reload, a step back, or the user's own kills.
 */
import type { ClusterView, GroupView } from '../../../sim/aurora/view/view.ts';
import { isDownOrDestroyed } from '../../../status/components/nodes.ts';
import { pastInterventions } from '../prediction/observations.ts';
import type { QuestionMoment } from '../question.ts';
import { type InsertedRow, locateInsert, pastInserts } from './row-location.ts';

/** The stages in order. Each is named for what it shows. */
type StageName =
  | 'no row'
  | 'first row'
  | 'second row'
  | 'node down'
  | 'two databases'
  | 'blog row'
  | 'shop row'
  | 'further row';

export interface Stage {
  readonly name: StageName;
  /** The inserted rows, oldest first. An insert that was lost with its writer has none. */
  readonly rows: readonly InsertedRow[];
}

export const hostsOf = ({ segments }: GroupView): readonly string[] =>
  segments.map(({ host }) => host);

/** Returns the storage nodes that are down and still have a segment in a group. */
export const downMembers = ({ hosts, groups }: ClusterView): readonly string[] =>
  hosts
    .filter(isDownOrDestroyed)
    .map(({ id }) => id)
    .filter((id) => groups.some((group) => hostsOf(group).includes(id)));

/** Returns the nodes that are in none of the protection groups that the latest write has changed. */
export function nodesSentNothing({ view, write }: QuestionMoment): readonly string[] {
  const written = view.groups.filter(({ id }) => write?.groups.some((each) => each.id === id));
  const recipients = written.flatMap(hostsOf);
  if (recipients.length === 0) return [];
  return view.hosts.map(({ id }) => id).filter((id) => !recipients.includes(id));
}

function stageAfterSecondRow(moment: QuestionMoment, { timeUs }: InsertedRow): StageName {
  const { view } = moment;
  const hasKilledNode = pastInterventions(moment).some(
    ({ at, act }) =>
      at.timeUs > timeUs &&
      (act.op === 'crash-zone' ||
        (act.op === 'crash' && view.hosts.some(({ id }) => id === act.target))),
  );
  if (!hasKilledNode) return 'second row';
  return downMembers(view).length > 0 ? 'node down' : 'two databases';
}

const STAGE_BY_ROW_COUNT = ['no row', 'first row', 'second row', 'blog row', 'shop row'] as const;

export function stageOf(moment: QuestionMoment): Stage {
  const rows = pastInserts(moment).flatMap((insert) => locateInsert(moment, insert) ?? []);
  const name = STAGE_BY_ROW_COUNT[rows.length] ?? 'further row';
  const last = rows.at(-1);
  return { rows, name: name === 'second row' && last ? stageAfterSecondRow(moment, last) : name };
}
