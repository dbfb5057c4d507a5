/** Chooses what the map of the protection groups shows, and when the cluster picture takes its place. */
import { deriveClusterModel } from '../../../analysis/cluster-model/cluster-model.ts';
import { ADVANCED_MARKS } from '../../../analysis/cluster-model/options.ts';
import { findPageOwners } from '../../../analysis/cluster-model/pages/page-owners.ts';
import type { GroupMapData } from '../../../graphics/scene/group-map/data.ts';
import { createGroupMapRenderer } from '../../../graphics/scene/group-map/group-map.ts';
import { findBlockedGroup } from '../../kit/blocked-group.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import { rendererFor, switchingRenderer } from '../../kit/diagram-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { ORDER_ID } from '../word-run.ts';
import { type ChosenPage, findChosenPage, slidersForPage } from './chosen-page.ts';
import { groupsOn, justKilled } from './recipients.ts';
import { locateKey, locateLastWrittenRow, pastRowWrites, readPages } from './row-location.ts';
import { BLOG, DATABASES, SHOP } from './run.ts';

/** Returns the reader's choice, or else the latest row's page, unless a kill has hit only other groups. */
function shownPage(moment: QuestionMoment): ChosenPage {
  const { database = SHOP.database, key = ORDER_ID } = pastRowWrites(moment).at(-1) ?? {};
  const { leaf, group = moment.group } = locateKey(moment, database, key) ?? {};
  const damaged = groupsOn(moment.view, justKilled(moment));
  const other = damaged.every(({ id }) => id !== group.id) ? damaged[0] : undefined;
  const page = other?.firstPage ?? leaf?.no ?? group.firstPage;
  return findChosenPage(moment) ?? { page, group: other ?? group };
}

function mapData(moment: QuestionMoment): GroupMapData {
  const { view, run, isPredicting, leadInIndex } = moment;
  const { page, group } = shownPage(moment);
  const row = locateLastWrittenRow(moment);
  const isPlaced = !isPredicting || leadInIndex !== 0 || run.interventions.length > 1;
  const databases = row?.database === BLOG.database && !findChosenPage(moment) ? DATABASES : [];
  const owners = readPages(moment, findPageOwners);
  const pageAt = (no: number) => ({
    no,
    database: databases.indexOf(owners.get(no)?.database ?? ''),
    chooses: { sliderSteps: slidersForPage(moment, no), advances: !isPlaced },
  });
  return {
    groups: view.groups.map(({ firstPage, lastPage }) =>
      Array.from({ length: lastPage - firstPage + 1 }, (_, k) => pageAt(firstPage + k)),
    ),
    cluster: deriveClusterModel(
      { ...moment, group },
      {
        show: ['all segments'],
        showsSpares: true,
        hide: isQueryPending(view) ? ADVANCED_MARKS : [...ADVANCED_MARKS, 'acks'],
      },
    ),
    isPlaced,
    chosen: { page, group: group.id },
    ownPage: locateKey(moment, SHOP.database, ORDER_ID)?.leaf.no,
    written:
      row?.leaf.no === page
        ? { word: row.word, holders: row.holders.map(({ host }) => host) }
        : null,
    // The wires would answer the prediction.
    hasWires: !isPredicting,
    databases,
  };
}

const chooseClusterPicture = (moment: QuestionMoment): ClusterChoice => ({
  show: ['all segments'],
  hide: [...ADVANCED_MARKS, 'replica stream', 'services'],
  group: (findBlockedGroup(moment.view) ?? shownPage(moment)).group,
});

/** Only the cluster picture can show the inside of a machine, a failover or a missing quorum. */
export const createRenderer: Question['createRenderer'] = (measure) => {
  const cluster = createQuestionRenderer(measure, chooseClusterPicture);
  const map = rendererFor(createGroupMapRenderer(measure), mapData);
  return switchingRenderer(({ opened, view, isPredicting }) =>
    opened || !(isPredicting || canWrite(view)) ? cluster : map,
  );
};
