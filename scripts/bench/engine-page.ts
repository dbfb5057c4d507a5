import { measureWallThroughputs } from './engine-runs.ts';

declare global {
  interface Window {
    engineSpeeds?: typeof measureWallThroughputs;
  }
}

window.engineSpeeds = measureWallThroughputs;
