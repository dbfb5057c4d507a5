/** What the sandbox needs only once the user steps through a request, opens a machine or adds a replica. */

import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { linePhase } from '../clock/line-phase.ts';
import { presentNewReplica } from '../new-replica/captions.ts';
import { newReplicaPhase } from '../new-replica/first-reads.ts';
import { repeatWithSecondReplica } from '../new-replica/second-replica.ts';
import { VOLUME_WORDS } from '../volume-words/volume-words.ts';
import { noStepsCaption } from './no-steps-captions.ts';
import { openedCaption } from './opened-caption.ts';
import { describeRecordOrigin, recordTargets } from './record-origins.ts';
import { playingScreen, steppingScreen } from './stepping-screen.ts';

export const DETAILS = {
  deriveClusterModel,
  createClusterRenderer,
  describeRecordOrigin,
  recordTargets,
  linePhase,
  newReplicaPhase,
  presentNewReplica,
  noStepsCaption,
  openedCaption,
  playingScreen,
  repeatWithSecondReplica,
  steppingScreen,
  volumeWords: VOLUME_WORDS,
};
