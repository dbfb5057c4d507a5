import { groupOfPage } from '../../../analysis/requests/row/latest-page.ts';
import { notesOfType } from '../../kit/observations.ts';
import type { FollowUp, Prediction, QuestionMoment, TimedNote } from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { hostsOf, sharesNodes } from './recipients.ts';
import { writtenRows } from './row-location.ts';
import { SHOP, STOCK } from './run.ts';

/** Returns the first row's redo record and protection group, once a commit has returned. */
function firstCommittedRow(notes: readonly TimedNote[], moment: QuestionMoment) {
  const [commit] = notesOfType(notes, 'commit-returned');
  const record = notesOfType(notes, 'mtr-closed')
    .flatMap(({ records }) => records)
    .find(({ delta }) => delta.kind === 'put-row');
  const group = record && groupOfPage(moment, record.page);
  return commit && record && group ? { commit, record, group } : null;
}

const OTHER_NODES_GET = {
  record: 'The redo, which they ignore',
  lsn: 'A notice, to avoid a gap',
  nothing: 'Nothing',
};

export const prediction: Prediction = {
  leadIn: [
    {
      id: 'row.groups',
      claim: { groups: 100, copies: 6 },
      step: 'Groups',
      headline: 'At 1 TB, the volume is 100 protection groups of 10 GB.',
      detail:
        'So far, the volume was one group. Now each column on top is a group, and one holds your row.',
      subject: {
        parts: ['nodes'],
        phrase: 'protection groups',
      },
      more: [
        'In this simulation, 16 pages stand for a group’s 10 GB, so that small tables span the volume. The 48 storage nodes are our choice.',
        'Each of a group’s six copies is called a segment.',
      ],
    },
  ],
  prompt: {
    id: 'row.prompt',
    claim: {},
    step: 'Nodes',
    headline: 'Each group is on six nodes. What are the others sent?',
    detail: 'You now update your row. Its group’s six copies are marked, among 48 nodes.',
    subject: {
      parts: ['nodes'],
      phrase: 'six nodes',
    },
  },
  choices: Object.values(OTHER_NODES_GET),
  explanations: [
    'The writer has a map of which nodes hold each page, so it need not broadcast.',
    'Each record names the previous one of its own group, so other groups leave no gap.',
    'That is why more nodes can take more writes.',
  ],
  observe(notes, moment) {
    const row = firstCommittedRow(notes, moment);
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

const PLACES = {
  nodes: 'On nodes of its own',
  segments: 'In segments of its own',
  shared: 'In the same segments',
};

/** Asked on the side path, after a second order has been updated. */
export const followUp: FollowUp = {
  prompt: {
    id: 'row.follow-up',
    step: 'Databases',
    claim: { databases: { min: 2 } },
    headline: 'Where does a second database keep its rows?',
    detail: `Your order is in the database ${SHOP.database}. This cluster also has one called ${STOCK.database}.`,
    subject: {
      parts: ['nodes'],
      phrase: 'a second database',
    },
  },
  choices: Object.values(PLACES),
  isDue: (moment) =>
    canWrite(moment.view) && !isQueryPending(moment.view) && writtenRows(moment).length === 2,
  observe(_notes, moment) {
    const rows = writtenRows(moment);
    const other = rows.find(({ database }) => database === STOCK.database);
    if (!other || isQueryPending(moment.view)) return null;
    const groups = rows.filter((row) => row !== other).map(({ group }) => group);
    if (groups.some(({ id }) => id === other.group.id)) return PLACES.shared;
    return groups.some((group) => sharesNodes(group, other.group)) ? PLACES.segments : PLACES.nodes;
  },
};
