import type { Note } from '../../../analysis/cluster-model/model.ts';
import { partsOf } from '../../../text/subject.ts';
import { findBlockedGroup } from '../../kit/blocked-group.ts';
import type { ClusterChoice } from '../../kit/cluster-renderer.ts';
import type { QuestionMoment } from '../../kit/question.ts';
import { downMembers, groupsOn, hostsOf } from '../../story/row/recipients.ts';
import { locateLastWrittenRow, type WrittenRow } from '../../story/row/row-location.ts';
import { followRow, show, showDatabases, wholeVolume } from './choices.ts';
import { isTwelveNodeRun } from './runs.ts';
import { stageOf } from './stage.ts';
import { countRunningSegments } from './twelve-nodes.ts';

/** Follows a group that has lost a segment, and labels every node with the state of its groups. */
function showOutage(moment: QuestionMoment): ClusterChoice {
  const { view } = moment;
  const down = downMembers(view);
  const affected = groupsOn(view, down);
  const noteOf = (id: string): Note => {
    const group = affected.find((each) => hostsOf(each).includes(id));
    if (!group) return { wordings: ['unaffected'], tone: 'plain' };
    const count = `${countRunningSegments(view, group)} of ${group.segments.length}`;
    return { wordings: [`${count} left`, count], tone: 'warn' };
  };
  return {
    show,
    hide: ['durable line', 'services', 'followed group'],
    write: null,
    group: affected[0] ?? moment.group,
    countsNodes: true,
    notes: Object.fromEntries(view.hosts.map(({ id }) => [id, noteOf(id)])),
    subject: {
      parts: partsOf('machine', [
        ...affected.flatMap(hostsOf),
        ...view.instances.map(({ id }) => id),
      ]),
      label: '',
    },
  };
}

function chooseTwelveNodePicture(moment: QuestionMoment, row: WrittenRow | null): ClusterChoice {
  const { name, rows } = stageOf(moment);
  const followed = row ? followRow(moment, row) : wholeVolume();
  switch (name) {
    case 'node down':
      return showOutage(moment);
    case 'two databases':
      return { ...wholeVolume(), ...showDatabases(moment, []), write: null };
    case 'blog row':
    case 'further row':
      return { ...followed, ...showDatabases(moment, rows.slice(-1)) };
    case 'shop row':
      return { ...followed, ...showDatabases(moment, rows.slice(-2)) };
    default:
      return followed;
  }
}

/** Shows every segment of the volume, and highlights those of the row's protection group. */
export function chooseRowPicture(moment: QuestionMoment): ClusterChoice {
  const row = locateLastWrittenRow(moment);
  if (!isTwelveNodeRun(moment.run)) return row ? followRow(moment, row) : wholeVolume();
  // While a group is blocked, the caption describes that group, so the picture follows it instead
  // of the row's group.
  const blocked = findBlockedGroup(moment.view);
  return blocked ? { show, group: blocked.group } : chooseTwelveNodePicture(moment, row);
}
