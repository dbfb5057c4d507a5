import { encodeLink } from '../../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Run } from '../../../scenario/run.ts';
import type { FuzzFailure } from '../../../verify/fuzz/shrink.ts';

/**
 * The maximum length of a scenario description in a link. A violation message can be longer,
 * because it may quote entire rows.
 */
const MAX_DESCRIPTION_LENGTH = 160;
const MAX_TITLE_LENGTH = 60;

const failureTitle = ({ violation: { invariant, title } }: FuzzFailure): string =>
  `${invariant}: ${title}`;

/** Converts a fuzzer failure to a run that the app can open. */
export function failureToRun(failure: FuzzFailure): Run {
  const { config, seed, interventions, endUs } = failure.schedule;
  const { id } = DEFAULT_RUN.scenario;
  const title = failureTitle(failure);
  const says = failure.violation.says.slice(0, MAX_DESCRIPTION_LENGTH);
  return { scenario: { id, title, says, config, lengthUs: endUs }, seed, interventions };
}

/** Returns a link that opens the failing run at the moment of the violation. */
export function encodeFailureLink(failure: FuzzFailure): string {
  const title = failureTitle(failure).slice(0, MAX_TITLE_LENGTH);
  const { at } = failure.violation;
  return encodeLink({ run: failureToRun(failure), at, play: false, title, ui: {} });
}
