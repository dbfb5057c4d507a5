import { clockedSpeeds } from './engine-runs.ts';

declare global {
  interface Window {
    engineSpeeds?: typeof clockedSpeeds;
  }
}

window.engineSpeeds = clockedSpeeds;
