import { StallError } from '../../sim/engine/stall.ts';

/** Returns the message shown to the user when an error stops the player. */
export const describeEngineFault = (fault: Error): string =>
  fault instanceof StallError
    ? `${fault.message} The run is paused just before that event. This is a bug in Redoscope.`
    : `The simulation hit an internal error: ${fault.message}. This is a bug in Redoscope.`;
