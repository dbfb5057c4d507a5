import { StallError } from '../../sim/engine/stall.ts';

/** What the page says about an error that stopped the player. */
export const describeEngineFault = (fault: Error): string =>
  fault instanceof StallError
    ? `${fault.message} The run is paused just before that event. This is a bug in Redoscope.`
    : `The simulation hit an internal error: ${fault.message}. This is a bug in Redoscope.`;
