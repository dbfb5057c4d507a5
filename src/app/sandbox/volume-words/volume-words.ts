/** The captions and links that only a volume on many nodes needs. They load with its tiles. */
import { groupOfWord } from '../../stepper/read-word.ts';
import { endSteps } from './end-steps.ts';
import { growthOffers, growthPhase } from './growing-volume.ts';
import { openedAtStep } from './opened-at-step.ts';
import { rebuildingCaption, rebuiltCaption } from './repair-captions.ts';
import { pickedGroupCandidate, welcomeCaption } from './volume-captions.ts';
import { volumeLinks } from './volume-links.ts';

export const VOLUME_WORDS = {
  welcomeCaption,
  endSteps,
  groupOfWord,
  growthOffers,
  growthPhase,
  openedAtStep,
  pickedGroupCandidate,
  rebuildingCaption,
  rebuiltCaption,
  volumeLinks,
};

export type VolumeWords = typeof VOLUME_WORDS;
