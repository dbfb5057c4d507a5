import { loadStepper } from '../../stepper/lazy-stepper.ts';
import type { DETAILS } from './details.ts';

let details: typeof DETAILS | null = null;

/** Returns the code for stepping and for opened machines, or null until `loadDetails` has resolved. */
export const loadedDetails = (): typeof DETAILS | null => details;

const companions: (() => Promise<unknown>)[] = [loadStepper];

/** Makes `loadDetails` also wait for `load`, so that a screen gets its own code at the same time. */
export function loadWithDetails(load: () => Promise<void>): void {
  companions.push(load);
}

export async function loadDetails(): Promise<void> {
  const [module] = await Promise.all([import('./details.ts'), ...companions.map((load) => load())]);
  details = module.DETAILS;
}
