import { StallError } from '../../engine/stall.ts';

/** What the page says about an error that stopped the player. */
export const faultSentence = (fault: Error): string =>
  fault instanceof StallError
    ? `${fault.message} It is paused just before that event. This is our bug.`
    : `The simulation contradicted itself: ${fault.message}. This is our bug.`;
