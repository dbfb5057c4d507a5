import { measureWallThroughputs } from './engine-measurements.ts';

declare global {
  interface Window {
    engineSpeeds?: typeof measureWallThroughputs;
  }
}

window.engineSpeeds = measureWallThroughputs;
