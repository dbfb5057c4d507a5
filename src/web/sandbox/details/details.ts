/** What the sandbox needs only once the user steps through a request or opens a machine. */

import { deriveClusterModel } from '../../../analysis/cluster-model/cluster-model.ts';
import { createClusterRenderer } from '../../../graphics/scene/cluster/cluster-picture.ts';
import { linePhase } from '../clock/line-phase.ts';
import { createGroupControls } from '../map/group-controls.ts';
import { createTrackControl } from '../track/track-control.ts';
import { VOLUME_WORDS } from '../volume-words/volume-words.ts';
import { NO_STEPS_CAPTIONS } from './no-steps-captions.ts';
import { openedCaption } from './opened-caption.ts';
import { playingScreen } from './playing-screen.ts';
import { describeRecordOrigin, recordTargets } from './record-origins.ts';
import { steppingScreen } from './stepping-screen.ts';

export const DETAILS = {
  deriveClusterModel,
  createClusterRenderer,
  createTrackControl,
  createGroupControls,
  describeRecordOrigin,
  recordTargets,
  linePhase,
  noStepsCaptions: NO_STEPS_CAPTIONS,
  openedCaption,
  playingScreen,
  steppingScreen,
  volumeWords: VOLUME_WORDS,
};
