import { loadStepper } from '../../../app/stepper/lazy-stepper.ts';
import type { DETAILS } from './details.ts';

let details: typeof DETAILS | null = null;

/** Returns the code for stepping and for opened machines, or null until `loadDetails` has resolved. */
export const loadedDetails = (): typeof DETAILS | null => details;

export async function loadDetails(): Promise<void> {
  const [module] = await Promise.all([import('./details.ts'), loadStepper()]);
  details = module.DETAILS;
}
