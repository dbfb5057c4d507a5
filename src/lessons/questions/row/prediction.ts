import { segmentsStoring } from '../../../sim/aurora/view/record-state.ts';
import { capitalize, spellNumber } from '../../../text/format.ts';
import { groupOfPage } from '../latest-page.ts';
import { notesOfType } from '../prediction/observations.ts';
import type { FollowUp, Prediction, QuestionMoment, TimedNote } from '../question.ts';
import { canWrite, isQueryPending } from '../write-readiness.ts';
import { locateLastInsertedRow } from './row-location.ts';
import { isTwelveNodeRun } from './runs.ts';
import { hostsOf } from './stage.ts';
import { SUGGESTED_VICTIM } from './twelve-nodes.ts';

/** Returns the first row's redo record and protection group, once a commit has returned. */
function firstCommittedRow(notes: readonly TimedNote[], moment: QuestionMoment) {
  const [commit] = notesOfType(notes, 'commit-returned');
  const record = notesOfType(notes, 'mtr-closed')
    .flatMap(({ records }) => records)
    .find(({ delta }) => delta.kind === 'put-row');
  const group = record && groupOfPage(moment, record.page);
  return commit && record && group ? { commit, record, group } : null;
}

export const prediction: Prediction = {
  prompt: {
    headline: 'You insert one row. How many segments will store it?',
    detail:
      'This volume has 42 segments, in seven protection groups (PGs) and three Availability Zones.',
  },
  choices: ['Three', 'Six', 'All 42'],
  observe(notes, moment) {
    const row = firstCommittedRow(notes, moment);
    if (!row) return null;
    const { record, group } = row;
    return capitalize(spellNumber(segmentsStoring(moment.view, group, record.lsn).length));
  },
};

const OTHER_NODES_GET = {
  record: 'The redo, which they ignore',
  lsn: 'Only its LSN, to avoid a gap',
  nothing: 'Nothing',
};

export const followUp: FollowUp = {
  prompt: {
    headline: 'With 12 storage nodes, what are the other six sent?',
    detail: 'Six of the 12 will hold your row’s page. Does its redo go to all of them?',
  },
  choices: Object.values(OTHER_NODES_GET),
  explanations: [
    'The writer has a map of which nodes hold each page, so it need not broadcast.',
    'Each record names the previous one of its own group, so other groups’ LSNs are no gap.',
    'That is why more nodes can take more writes.',
  ],
  plannedActs: [
    { op: 'crash', target: SUGGESTED_VICTIM },
    { op: 'restore', target: SUGGESTED_VICTIM },
  ],
  isDue(moment) {
    const { run, view } = moment;
    if (isTwelveNodeRun(run) || !canWrite(view) || isQueryPending(view)) return false;
    const row = locateLastInsertedRow(moment);
    return row !== null && row.group.pgcl >= row.leaf.lsn;
  },
  isTestedIn: isTwelveNodeRun,
  observe(notes, moment) {
    const row = isTwelveNodeRun(moment.run) && firstCommittedRow(notes, moment);
    if (!row) return null;
    const { commit, record, group } = row;
    const others = moment.view.groups
      .flatMap(({ segments }) => segments)
      .filter(({ host }) => !hostsOf(group).includes(host));
    const batches = notesOfType(notes, 'received', 0, commit.timeUs).filter(
      ({ segment, last }) => last >= record.lsn && others.some(({ id }) => id === segment),
    );
    if (batches.length === 0) return OTHER_NODES_GET.nothing;
    return batches.some(({ count }) => count > 0) ? OTHER_NODES_GET.record : OTHER_NODES_GET.lsn;
  },
};
